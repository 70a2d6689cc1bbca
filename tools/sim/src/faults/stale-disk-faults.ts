import { partitionsOf, topicByName } from "@sordini/metadata";
import { MemoryFiles } from "@sordini/storage-testing";
import type { Chance } from "@sordini/toolkit/chance";
import { dropsTombstones } from "../cluster/shape.ts";
import { logDirectory, type SimNode } from "../cluster/sim-node.ts";
import { ClusterClient } from "../workload/cluster-client.ts";
import { keyedTopic } from "../workload/keyed-load.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { loseAllPower } from "./process-faults.ts";

// These faults leave a log directory that looks intact but lacks acknowledged records. Only a
// comparison with the other replicas can reveal them (docs/design/replication.md#elections).

/** Restores an earlier copy of a log directory, as a snapshot of a volume would. */
const rollback: Fault = {
  name: "logs rolled back",
  weight: 4,
  inject(nemesis, chance) {
    if (nemesis.cluster.isKeyedLoadPaused) return null;
    const compacting = compactingLeader(nemesis);
    if (compacting !== null && chance.isHit(0.4))
      return undoCompaction(nemesis, compacting, chance);
    const target = pickTarget(nemesis, chance);
    if (target === null) return null;
    const backup = target.disk.files.image();
    const afterMs = chance.pick([30, 200, 1_000, 3_000]);
    nemesis.later(afterMs, `the logs of n${target.nodeId} are rolled back`, () => {
      if (!nemesis.budget.allowsStaleLogs(target)) return;
      stop(nemesis, target, chance);
      restoreLogs(target, backup);
    });
    return `n${target.nodeId} in ${afterMs} ms`;
  },
};

/** Truncates a journal file or flips any of its bits, which can look like a torn write. */
const journalTail: Fault = {
  name: "journal tail lost",
  weight: 3,
  inject(nemesis, chance) {
    const target = pickTarget(nemesis, chance);
    if (target === null) return null;
    stop(nemesis, target, chance);
    target.disk.onJournalCorrupted();
    const { files } = target.disk;
    for (const path of files.paths().filter((each) => each.includes("/journal-"))) {
      const bytes = files.bytesOf(path);
      const last = bytes.findLastIndex((byte) => byte !== 0);
      if (last < 0) continue;
      const at = chance.between(Math.max(0, last - chance.pick([50, 500, last])), last);
      bytes[at] = (bytes[at] as number) ^ (1 << chance.between(0, 7));
      files.plant(path, chance.isHit(0.5) ? bytes : bytes.subarray(0, at));
    }
    return `n${target.nodeId}`;
  },
};

export const staleDiskFaults: readonly Fault[] = [rollback, journalTail];

/** Replaces the log directory of a stopped node with the one in `backup`. */
export function restoreLogs({ disk }: SimNode, backup: ReturnType<MemoryFiles["image"]>): void {
  const root = disk.files.image();
  const name = logDirectory.slice(1);
  root.change({ name, node: backup.entries.get(name) });
  root.sync();
  disk.files = new MemoryFiles(root);
}

/** Returns the compacted topic's leader, if its tombstones expire and it may be rolled back. */
function compactingLeader({ cluster, budget }: Nemesis): SimNode | null {
  const topic = topicByName(cluster.image, keyedTopic);
  if (topic === undefined || !dropsTombstones(cluster.shape)) return null;
  // Runs with a shorter retention keep compacting, so that plain rollbacks miss tombstones.
  if (cluster.shape.tombstoneMs < 300) return null;
  const leader = cluster.nodes().find(({ nodeId }) => nodeId === partitionsOf(topic)[0]?.leader);
  return leader?.logDirectory && budget.allowsStaleLogs(leader) ? leader : null;
}

const compactionBans = [
  { resource: { type: "cluster", name: "" }, key: "log.cleaner.enable", value: "false" },
  { resource: { type: "topic", name: keyedTopic }, key: "min.compaction.lag.ms", value: "3600000" },
] as const;

/**
 * Rolls an idle log back to before its compaction, while a setting forbids another pass. The log is
 * complete enough to lead, and only a repair removes its deleted values
 * (docs/design/compaction.md#tombstones).
 */
function undoCompaction(nemesis: Nemesis, target: SimNode, chance: Chance): string {
  const { cluster, budget } = nemesis;
  const client = new ClusterClient(cluster);
  const ban = chance.pick(compactionBans);
  const set = (value: string | null): void => {
    const changes = [{ ...ban, value }];
    void client.submit({ kind: "alterConfigs", changes, validateOnly: false }, 500);
  };
  set(ban.value);
  nemesis.later(300, "the keyed load pauses", () => (cluster.isKeyedLoadPaused = true));
  nemesis.later(400, `n${target.nodeId} is backed up`, () => {
    const backup = target.logDirectory && target.disk.files.image();
    set(null);
    nemesis.later(600, "compaction is forbidden", () => set(ban.value));
    nemesis.later(700, `the logs of n${target.nodeId} are rolled back`, () => {
      cluster.isKeyedLoadPaused = false;
      if (backup === null || !budget.allowsStaleLogs(target)) return;
      stop(nemesis, target, chance);
      restoreLogs(target, backup);
    });
  });
  nemesis.later(3_000, "compaction is allowed", () => set(null));
  return `n${target.nodeId} after a compaction, with ${ban.key}=${ban.value}`;
}

function pickTarget({ cluster, budget }: Nemesis, chance: Chance): SimNode | null {
  const nodes = cluster.nodes().filter((node) => node.logDirectory && budget.allowsStaleLogs(node));
  return nodes.length === 0 ? null : chance.pick(nodes);
}

/** Cuts the power of the target, and often of all other machines. */
function stop(nemesis: Nemesis, target: SimNode, chance: Chance): void {
  loseAllPower(nemesis, chance, chance.isHit(0.6) ? undefined : [target]);
  nemesis.budget.spendLogs(target, { isSilent: true });
}
