import { expect, test } from "vitest";
import { metadataDirectory } from "../../src/cluster/sim-node.ts";
import { DisasterRun } from "../../src/disasters/disaster-run.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { SmallCluster } from "./small-cluster.ts";

test("a controller without a broker has its quarantine listed, reported and deleted", async () => {
  const { cluster } = await SmallCluster.started({
    controllers: 1,
    brokers: 1,
    replicationFactor: 1,
  });
  const run = new DisasterRun(cluster);
  const admin = createSdk(cluster, cluster.newClient()).admin();
  const [nodeId = -1] = cluster.controllerIds;
  const { files } = cluster.node(nodeId).disk;
  const kinds = {
    "before-recovery-20260131T235959Z/log/1": "recovery-backup",
    "log.damaged-20260131T235959Z/1": "corrupt-metadata",
    "quarantine-1-2-0-1-committed.jsonl": "committed-metadata",
    "quarantine-1-2-0-1-unconfirmed.snapshot": "unconfirmed-metadata",
    "snapshot-1-2.damaged-1": "corrupt-metadata",
  };
  for (const name of Object.keys(kinds)) {
    const path = `${metadataDirectory}/${name}`;
    await run.complete("a directory", files.makeDirectory(path.replace(/\/[^/]+$/, "")));
    files.plant(path, new Uint8Array(10));
  }
  const findings = async () => (await run.complete("health", admin.checkHealth())).findings;
  expect(await findings()).toMatchObject([
    { code: "data-quarantined", message: expect.stringMatching(/\(40 bytes\).* on controller/) },
  ]);
  const nodes = await run.complete("the list", admin.listQuarantine());
  const items = nodes.flatMap((node) => node.items);
  expect(items.map(({ kind }) => kind)).toEqual(Object.values(kinds));
  const remove = (path: string) => run.complete(path, admin.deleteQuarantined({ nodeId, path }));
  await expect(remove(`${metadataDirectory}/raft-state-0`)).rejects.toThrow("is not in the node's");
  for (const { path } of items) expect(await remove(path)).toEqual({ sizeBytes: 10 });
  expect(await findings()).toEqual([]);
});
