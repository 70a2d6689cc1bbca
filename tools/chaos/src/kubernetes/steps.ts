import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { TlsSecret } from "./certificates.ts";
import { run } from "./command.ts";
import type { LoadPod } from "./load-pod.ts";
import type { Namespace } from "./namespace.ts";
import { podOf, type Release } from "./release.ts";

interface StepContext {
  readonly namespace: Namespace;
  readonly release: Release;
  readonly load: LoadPod;
  readonly issueCertificate: () => Promise<TlsSecret>;
}

export const tlsSecretName = "tls";

const controllerSet = "statefulset/sordini-controller";
const controllers = [0, 1, 2];
const fiveNodes = [...controllers, 100, 101];
const waitMsMax = 300_000;
const updatePauseMs = 30_000;

/** The steps run in this order, and each begins with all replicas in sync. */
export const steps: Readonly<Record<string, (context: StepContext) => Promise<void>>> = {
  "delete the leader's pod without a grace period": deleteLeader,
  "a second eviction is refused": evictTwo,
  "scale from 3 to 5 brokers": scaleUp,
  "upgrade both StatefulSets": upgrade,
  "scale from 5 to 3 brokers": scaleDown,
  "lose the volume of a controller": loseVolume,
  "rotate the TLS Secret": rotateCertificate,
  "roll back to 5 brokers, on their old volumes": rollBack,
  "unsafe upgrades are refused": refuseUpgrades,
  "a typo stops no pod": refuseTypos,
  "brokers report their machines": checkHosts,
  "helm test": ({ release }) => release.test(),
};

/** The active controller also leads a third of the partitions. */
async function deleteLeader({ namespace, release }: StepContext): Promise<void> {
  const { leaderId } = await release.describeQuorum();
  await namespace.kubectl("delete", "pod", podOf(leaderId), "--now");
  await release.untilReady(leaderId);
}

async function evictTwo({ namespace, release }: StepContext): Promise<void> {
  const evict = (nodeId: number) => {
    const path = `/api/v1/namespaces/${namespace.name}/pods/${podOf(nodeId)}/eviction`;
    const body = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: podOf(nodeId) } };
    return run(namespace.kubectlCommand("create", "--raw", path, "-f", "-"), JSON.stringify(body));
  };
  await namespace.kubectl("wait", "pdb/sordini", "--for=jsonpath={.status.disruptionsAllowed}=1");
  const before = await podUid(namespace, 1);
  await evict(1);
  await assert.rejects(evict(2), /disruption budget/);
  await untilWithRetries({ what: "the evicted pod is gone", maxMs: waitMsMax }, async () => {
    return (await podUid(namespace, 1)) !== before;
  });
  await release.untilReady(1);
}

async function scaleUp({ release }: StepContext): Promise<void> {
  await release.upgrade({ broker: { replicaCount: 2 } });
  await expectBrokers(release, fiveNodes);
}

/**
 * The pods of the two StatefulSets must restart one after another, even if the controllers' update
 * pauses while the cluster is healthy. Here it pauses before the last controller.
 */
async function upgrade({ namespace, release }: StepContext): Promise<void> {
  const podUids = () => Promise.all(fiveNodes.map((nodeId) => podUid(namespace, nodeId)));
  const before = await podUids();
  const updateControllersFrom = (partition: number) => {
    const patch = JSON.stringify({ spec: { updateStrategy: { rollingUpdate: { partition } } } });
    return namespace.kubectl("patch", controllerSet, "--patch", patch);
  };
  const resumeLater = async () => {
    const twoAreUpdated = "--for=jsonpath={.status.updatedReplicas}=2";
    await namespace.kubectl("wait", controllerSet, twoAreUpdated, "--timeout=10m");
    await release.untilReady(1);
    await setTimeout(updatePauseMs);
    await updateControllersFrom(0);
  };
  await updateControllersFrom(1);
  const values = { extraConfig: { "log.retention.hours": 72 } };
  await Promise.all([release.upgrade(values), resumeLater()]);
  const kept = (await podUids()).filter((uid) => before.includes(uid));
  assert.deepEqual(kept, [], "The upgrade has not replaced every pod");

  const startTimes = async (nodeIds: readonly number[]) => {
    const field = "--output=jsonpath={.items[*].metadata.creationTimestamp}";
    const times = await namespace.kubectl("get", "pods", ...nodeIds.map(podOf), field);
    return times.split(" ").map((time) => Date.parse(time));
  };
  const lastController = Math.max(...(await startTimes(controllers)));
  const firstBroker = Math.min(...(await startTimes([100, 101])));
  assert.ok(firstBroker > lastController, "A broker has not waited for the controllers' update");
}

async function scaleDown({ release }: StepContext): Promise<void> {
  await release.upgrade({ broker: { replicaCount: 0 } });
  await expectBrokers(release, controllers);
}

async function loseVolume({ namespace, release }: StepContext): Promise<void> {
  const nodeId = 2;
  const directoryOf = async () => {
    const { voters } = await release.describeQuorum();
    assert.deepEqual(
      voters.map((voter) => voter.nodeId).toSorted((a, b) => a - b),
      controllers,
    );
    return voters.find((voter) => voter.nodeId === nodeId)?.directoryId;
  };
  const before = await directoryOf();
  await namespace.kubectl("delete", "pvc", `data-${podOf(nodeId)}`, "--wait=false");
  await namespace.kubectl("delete", "pod", podOf(nodeId), "--now");
  await release.untilReady(nodeId);
  assert.notEqual(await directoryOf(), before, "The new volume has no vote");
}

async function rotateCertificate(context: StepContext): Promise<void> {
  const { namespace, release, load } = context;
  const pods = controllers.map(podOf);
  const field = "--output=jsonpath={.items[*].status.containerStatuses[*].containerID}";
  const containers = () => namespace.kubectl("get", "pods", ...pods, field);
  const before = await containers();
  const secret = await context.issueCertificate();
  await namespace.applySecret(tlsSecretName, secret);
  // A change of the pod makes the kubelet update its files now, instead of in a minute or two.
  await namespace.kubectl("annotate", "pods", ...pods, "rotated=true");
  const { serialNumber } = new X509Certificate(secret["tls.crt"]);
  for (const pod of pods) {
    await untilWithRetries(
      { what: `${pod} serves the new certificate`, maxMs: waitMsMax },
      async () => {
        return (await load.servedSerialNumber(`${pod}.${release.podDomain}`)) === serialNumber;
      },
    );
  }
  assert.equal(await containers(), before, "A node has restarted");
}

async function rollBack({ release }: StepContext): Promise<void> {
  await release.rollBack((await release.revision()) - 1);
  await expectBrokers(release, fiveNodes);
}

async function refuseUpgrades({ namespace, release }: StepContext): Promise<void> {
  const expectRefusal = async (controller: object, reason: RegExp) => {
    await assert.rejects(release.upgrade({ controller }), /pre-upgrade/);
    assert.match(await namespace.kubectl("logs", "job/sordini-prepare"), reason);
  };
  await expectRefusal({ replicaCount: 5 }, /requested: controller.replicaCount: 5/);
  await expectRefusal({ controllerOnly: true }, /has replication factor 3, but only 2 brokers/);
  await expectBrokers(release, fiveNodes);
}

async function refuseTypos({ namespace, release }: StepContext): Promise<void> {
  const field = "--output=jsonpath={.items[*].metadata['uid','deletionTimestamp','generation']}";
  const objects = [controllerSet, ...fiveNodes.map((nodeId) => `pod/${podOf(nodeId)}`)];
  const before = await namespace.kubectl("get", ...objects, field);
  const typos = [
    [{ extraConfig: { "log.retention.huors": 1 } }, /did you mean log.retention.hours/],
    [{ extraEnvVars: [{ name: "KAFKA_NUM_PARTITIONS", value: "six" }] }, /num.partitions=six/],
    [{ objectStore: { url: "s3://backups?regoin=a" } }, /sordini.object.store.url/],
    [
      // Only a broker has this listener, so the controller starts.
      {
        controller: { controllerOnly: true },
        extraConfig: { "listener.name.client.ssl.keystore.location": "/missing" },
      },
      /Node 100 \(broker\) does not start/,
    ],
  ] as const;
  for (const [values, reason] of typos) {
    await assert.rejects(release.upgrade(values), /pre-upgrade/);
    assert.match(await namespace.kubectl("logs", "job/sordini-trial"), reason);
  }
  assert.equal(await namespace.kubectl("get", ...objects, field), before, "A pod was told to stop");
}

async function checkHosts({ namespace, release }: StepContext): Promise<void> {
  for (const { nodeId, hostId } of (await release.describeCluster()).brokers) {
    const field = "--output=jsonpath={.spec.nodeName}";
    assert.equal(hostId, await namespace.kubectl("get", "pod", podOf(nodeId), field));
  }
}

/** Waits until exactly these brokers are registered and active, and all of them have replicas. */
async function expectBrokers(release: Release, nodeIds: readonly number[]): Promise<void> {
  await untilWithRetries({ what: "every broker has replicas", maxMs: waitMsMax }, async () => {
    await release.sordini("partition", "status", "--wait");
    const { brokers } = await release.describeCluster();
    const modes = Object.fromEntries(brokers.map(({ nodeId, mode }) => [nodeId, mode]));
    assert.deepEqual(modes, Object.fromEntries(nodeIds.map((nodeId) => [nodeId, "active"])));
    return brokers.every(({ partitions }) => partitions > 0);
  });
}

/** Returns an empty string if the pod does not exist. */
function podUid(namespace: Namespace, nodeId: number): Promise<string> {
  const options = ["--ignore-not-found", "--output=jsonpath={.metadata.uid}"];
  return namespace.kubectl("get", "pod", podOf(nodeId), ...options);
}
