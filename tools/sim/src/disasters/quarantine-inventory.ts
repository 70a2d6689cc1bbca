import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimNode } from "../cluster/sim-node.ts";
import { createSdk } from "../workload/sdk-client.ts";
import { permanentTopic } from "../workload/topics.ts";
import type { DisasterRun } from "./disaster-run.ts";

const removalMsMax = 10_000;

/**
 * Ends a run by checking that nothing stays on a disk unnoticed (L20). The inventory must account
 * for every byte of the topic outside its logs. An operator then deletes one item, and then the
 * topic while a broker is down. Throws InvariantViolation.
 */
export async function checkQuarantineEnds(run: DisasterRun): Promise<void> {
  const { cluster, chance } = run;
  run.stopWriting();
  await run.recover();
  await run.advance(1_000);
  const { topicId } = run.state;
  const admin = createSdk(cluster, cluster.newClient()).admin();
  const checkInventory = async () => {
    const nodes = await run.complete("the inventory", admin.listQuarantine());
    return nodes.flatMap(({ nodeId, items }) => {
      const copies = items.filter(
        (item) => item.topicId === topicId && item.kind !== "removed-replica",
      );
      checkSize(cluster.node(nodeId), topicId, copies);
      return copies.map(({ path }) => ({ nodeId, path }));
    });
  };
  const items = await checkInventory();
  if (items.length > 1) {
    await run.complete("a deletion", admin.deleteQuarantined(chance.pick(items)));
    const { length } = await checkInventory();
    if (length !== items.length - 1) {
      throw new InvariantViolation("L20", `deleting 1 of ${items.length} items left ${length}`);
    }
  }

  const away = cluster.node(chance.pick(cluster.brokerIds));
  if (!away.roles.controller) away.losePower("reset");
  await run.complete("the topic's deletion", admin.deleteTopics([permanentTopic]));
  away.start();
  const findLeft = () => cluster.nodes().flatMap((node) => pathsWith(node, topicId))[0];
  for (const endMs = cluster.nowMs + removalMsMax; findLeft() !== undefined;) {
    if (cluster.nowMs > endMs)
      throw new InvariantViolation("L20", `${findLeft()} outlives its topic`);
    await run.advance(500);
  }
  if (items.length > 0) cluster.counts.add("quarantines deleted with their topic");
}

function checkSize(node: SimNode, topicId: string, items: readonly { sizeBytes: number }[]): void {
  const paths = pathsWith(node, topicId).filter(
    (path) => !/^\/logs\/[^./]+-\d+(-delete)?\//.test(path),
  );
  const stored = paths.reduce((sum, path) => sum + node.disk.files.bytesOf(path).length, 0);
  const listed = items.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  if (listed === stored) return;
  const text = `node ${node.nodeId} lists ${listed} bytes, but has ${stored} in ${paths.join()}`;
  throw new InvariantViolation("L20", text);
}

function pathsWith({ disk }: SimNode, topicId: string): string[] {
  return disk.files.paths().filter((path) => path.includes(topicId));
}
