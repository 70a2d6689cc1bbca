import { assert, utf8Decode, utf8Encode } from "@sordini/base";
import { encodeRecords } from "@sordini/metadata";
import type { Entry } from "@sordini/raft";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { metadataDirectory, type SimNode } from "../cluster/sim-node.ts";
import { copyMetadata } from "../faults/metadata-rollback.ts";
import type { DisasterRun } from "./disaster-run.ts";

export interface MetadataLoss {
  /** If false, the intact voter and the brokers are only cut off, and keep their memory. */
  readonly restarts: boolean;
  /** If true, the new leader compacts its log before they return. */
  readonly compacts: boolean;
  /** If true, the election of the leader that commits the topic is forgotten too. */
  readonly forgetsTerm: boolean;
}

/**
 * Commits a topic on two of three voters, and rolls one of them back while the other is away. The
 * quorum forgets the topic, but its metadata and its logs must stay on disk (I80). Returns the
 * voter that was away. `inspect` runs once all nodes are back. Throws InvariantViolation.
 */
export async function loseMetadata(
  run: DisasterRun,
  loss: MetadataLoss,
  inspect?: () => Promise<void>,
): Promise<SimNode> {
  const { cluster } = run;
  await run.startNodes();
  await run.advance(1_000);
  await run.until("an active controller", () => cluster.active !== undefined);
  const intact = cluster.active as SimNode;
  const others = cluster.nodes().filter((node) => node.roles.controller && node !== intact);
  const [restored, lagging] = others as [SimNode, SimNode];
  const restore = copyMetadata(cluster, restored);
  cluster.kill(lagging);
  if (loss.forgetsTerm) {
    const { term } = cluster;
    intact.controller?.raft.resign();
    await run.until("a new term", () => cluster.term > term && cluster.active !== undefined);
  }
  await run.createTopic();
  await run.until("a record", () => run.acknowledged.size > 0);
  run.stopWriting();
  await run.advance(1_000);
  const { topicId, isr } = run.state;

  const away = [intact.nodeId, ...cluster.brokerIds];
  const lostUpTo = intact.controller?.raft.entries.last ?? 0;
  cluster.kill(restored);
  restore();
  if (loss.restarts) run.losePower(away);
  for (const node of others) {
    for (const id of away) cluster.network.block(id, node.nodeId);
    for (const id of away) cluster.network.block(node.nodeId, id);
    node.start();
  }
  const leader = () => others.find((node) => node.controller?.raft.core.role.kind === "leader");
  await run.until("a leader without the topic", () => leader() !== undefined);
  for (let round = 0; loss.compacts; round++) {
    const raft = leader()?.controller?.raft;
    if (raft !== undefined && raft.entries.base > lostUpTo + 1) break;
    assert(round < 1_000, "the leader must compact its log");
    for (let count = 0; count < 50; count++) raft?.propose(encodeRecords([]), () => undefined);
    await run.advance(100);
  }
  leader()?.controller?.raft.propose(encodeRecords([]), () => undefined);
  await run.advance(500);
  cluster.network.unblockAll();
  for (const id of away) cluster.node(id).start();
  await run.advance(8_000);
  for (const node of others) checkLogsMatch(intact, node);
  await inspect?.();

  // Only what survives a power failure counts.
  run.losePower(away);
  checkMetadataKept(intact, topicId);
  // The brokers replay their journals and look for stray logs.
  for (const id of isr) cluster.node(id).start();
  await run.advance(3_000);
  for (const id of isr) checkLogKept(cluster.node(id), topicId);
  return intact;
}

function checkLogsMatch(node: SimNode, other: SimNode): void {
  const entriesOf = ({ controller }: SimNode) => {
    const log = controller?.raft.entries;
    return log?.range({ from: log.base + 1, to: log.last }) ?? [];
  };
  const contentOf = ({ body }: Entry) =>
    body.kind === "records" ? utf8Decode(body.payload) : body.kind;
  const byIndex = new Map(entriesOf(other).map((entry) => [entry.index, entry]));
  for (const entry of entriesOf(node)) {
    const copy = byIndex.get(entry.index);
    if (copy?.term !== entry.term || contentOf(copy) === contentOf(entry)) continue;
    if (copy.leadershipId !== entry.leadershipId) continue;
    throw new InvariantViolation(
      "I3",
      `entry ${entry.index} of term ${entry.term} has two contents`,
    );
  }
}

function checkMetadataKept({ nodeId, disk: { files, store } }: SimNode, topicId: string): void {
  const paths = files.paths().filter((path) => path.startsWith(metadataDirectory));
  const entries = (store.durable ?? []).map(({ value }) => value);
  const wanted = utf8Encode(topicId);
  const hasTopic = (bytes: Uint8Array) =>
    bytes.some((_, start) => wanted.every((byte, i) => bytes[start + i] === byte));
  if ([...entries, ...paths.map((path) => files.bytesOf(path))].some(hasTopic)) return;
  throw new InvariantViolation("I80", `controller ${nodeId} destroyed committed Raft entries`);
}

/** Throws InvariantViolation unless the broker has records of the topic in any directory. */
export function checkLogKept({ nodeId, disk: { files } }: SimNode, topicId: string): void {
  const isSegment = (path: string) => path.includes(topicId) && path.endsWith(".log");
  if (files.paths().some((path) => isSegment(path) && files.bytesOf(path).length > 0)) return;
  throw new InvariantViolation("I80", `broker ${nodeId} deleted a log that the quorum forgot`);
}
