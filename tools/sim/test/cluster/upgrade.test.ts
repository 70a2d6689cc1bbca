import { type AdminCommand, levelOfKind, newestMetadataVersion } from "@sordini/metadata";
import { expect, onTestFinished, test } from "vitest";
import { ReplicationChecker } from "../../src/checkers/replication/replication-checker.ts";
import { ClusterClient } from "../../src/workload/cluster-client.ts";
import { LoadProducer } from "../../src/workload/load-producer.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "./small-cluster.ts";

test("a new record kind is written only after a rolling upgrade has been finalized", async () => {
  // An existing record kind stands for one that the next release adds.
  const level = newestMetadataVersion + 1;
  const original = { ...levelOfKind };
  Object.assign(levelOfKind, { balancingSet: level });
  onTestFinished(() => void Object.assign(levelOfKind, original));
  const newCommand = { kind: "setBalancing", enabled: true } as const;
  const finalize = { kind: "updateFeatures", validateOnly: false, metadataVersion: level } as const;

  const small = await SmallCluster.started({ minInsync: 2 }, {}, [new ReplicationChecker()]);
  const { cluster, world } = small;
  const client = new ClusterClient(cluster);
  const recorder = new Recorder(world);
  const partitions = () => [{ topic: permanentTopic, partition: 0 }];
  new LoadProducer({ client, recorder, partitions, thinkMs: 500, recordsPerBatchMax: 3 }).start();
  const submit = async (command: AdminCommand) => {
    let reply: unknown;
    client.process.run(() => void client.submit(command, 10_000).then((each) => (reply = each)));
    await small.until(() => reply !== undefined);
    return reply;
  };

  for (const node of cluster.nodes()) {
    expect(await submit(finalize)).toMatchObject({ reply: { error: "INVALID_UPDATE_VERSION" } });
    cluster.kill(node);
    node.supportedLevel = level;
    await small.pass(500);
    node.start();
    await small.pass(4_000);
    await small.until(() => small.isr().length === 3);
    expect(await submit(newCommand)).toMatchObject({ reply: { error: "UNSUPPORTED_VERSION" } });
  }
  expect(await submit(finalize)).toMatchObject({ reply: { metadataVersion: level } });
  expect(await submit(newCommand)).toMatchObject({ reply: { wasEnabled: false } });
  await small.until(() =>
    cluster.brokerIds.every((id) => cluster.brokerAt(id)?.metadata.metadataVersion === level),
  );
});
