import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createIssuer } from "./certificates.ts";
import { LoadPod } from "./load-pod.ts";
import type { Namespace } from "./namespace.ts";
import { Release } from "./release.ts";
import { steps, tlsSecretName } from "./steps.ts";

export interface ScenarioOptions {
  readonly namespace: Namespace;
  /** `REPOSITORY:TAG`. */
  readonly image: string;
  readonly print: (line: string) => void;
}

const topic = "checked";
const partitions = 10;
const username = "chaos";

/** Installs the chart with TLS and SASL, and runs all steps under load. Rejects on a violation. */
export async function runScenario({ namespace, image, print }: ScenarioOptions): Promise<void> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-kubernetes-"));
  const release = new Release(namespace);
  const hosts = [release.bootstrapHost, `*.${release.podDomain}`];
  const issueCertificate = await createIssuer(directory.path, hosts);
  const tls = await issueCertificate();
  const password = randomUUID();
  await namespace.applySecret(tlsSecretName, tls);
  await namespace.applySecret("passwords", { admin: randomUUID(), [username]: password });

  using load = await LoadPod.create(namespace, image);
  await release.install(valuesWith(image));
  await release.sordini("acl", "allow", username, "--topic", topic, "--operation", "all");
  await release.sordini("acl", "allow", username, "--cluster", "--operation", "describe");
  const sasl = { mechanism: "scram-sha-512", username, password } as const;
  const credentials = { tls: { ca: tls["ca.crt"] }, sasl };
  await load.start({ bootstrap: `${release.bootstrapHost}:9092`, credentials, topic, partitions });
  print("ok  install with TLS, a user and a topic");

  for (const [title, step] of Object.entries(steps)) {
    const startMs = performance.now();
    await step({ namespace, release, load, issueCertificate });
    const { slowestMs } = await load.untilRecovered();
    const seconds = Math.round((performance.now() - startMs) / 1000);
    print(`ok  ${title} (${seconds} s; the slowest acknowledgement took ${slowestMs} ms)`);
  }

  const { sent, acknowledged, read, lost, duplicated, reordered, violations, lastFailure } =
    await load.finish();
  assert.deepEqual({ violations, lastFailure }, { violations: [], lastFailure: "" });
  assert.deepEqual({ acknowledged, read }, { acknowledged: sent, read: sent });
  assert.deepEqual({ lost, duplicated, reordered }, { lost: 0, duplicated: 0, reordered: 0 });
  print(`${sent} records acknowledged and read; 0 lost, 0 duplicated, 0 reordered`);
}

function valuesWith(image: string): object {
  const [, repository = image, tag = "latest"] = /^(.+):([^:/]+)$/.exec(image) ?? [];
  return {
    image: { repository, tag },
    resources: { requests: { cpu: "100m", memory: "256Mi" } },
    persistence: { size: "2Gi" },
    listeners: { client: { protocol: "SASL_SSL" } },
    tls: { existingSecret: tlsSecretName },
    sasl: { existingSecret: "passwords", client: { users: [username] } },
    networkPolicy: { enabled: true },
    provisioning: { topics: [{ name: topic, partitions }] },
  };
}
