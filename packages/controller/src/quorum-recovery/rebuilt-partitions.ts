import { type Failure, failure, isFailure, type LogSink, type NodeId } from "@sordini/base";
import { cli } from "@sordini/base/commands";
import { containsLog, type LogSummary, mostCompleteLog } from "@sordini/metadata";
import {
  type Files,
  isQuarantinedCopyOf,
  type LogDirectory,
  logDirectoryName,
  type LogId,
  parseSegmentName,
  repairDirectoryName,
} from "@sordini/storage";
import type { FoundPartition } from "./recovered-metadata.ts";

/**
 * The condition of a replica's log, from the best to the worst:
 *
 * - `intact`: The log is readable, and there is no sign of earlier corruption.
 * - `suspect`: The log is readable, but was corrupt once. A repair may have left gaps in it.
 * - `corrupt`: The log cannot lead until it has been repaired.
 * - `missing`: The log's segment files are gone. At most its offsets and its epochs are known.
 */
const conditions = ["intact", "suspect", "corrupt", "missing"] as const;

/** A log in the directory of a stopped broker. A corrupt one whose end is unknown ends at 0. */
export interface FoundReplica extends LogId, LogSummary {
  readonly directory: LogDirectory;
  readonly condition: (typeof conditions)[number];
  /** Why the log is corrupt or missing. It is absent if the log is readable. */
  readonly reason?: string;
}

/** Lists the logs of a directory that was opened offline. Rejects with FileError. */
export async function findReplicas(
  files: Files,
  { brokerId, directory }: { readonly brokerId: NodeId; readonly directory: LogDirectory },
): Promise<FoundReplica[]> {
  const names = (await files.list(directory.path)).map(({ name }) => name);
  const suffixedNames = names.filter((name) => name.includes("."));
  const hasCopy = (id: LogId) => suffixedNames.some((name) => isQuarantinedCopyOf(id, name));
  const replicas: FoundReplica[] = [];
  for (const { id, logStart, logEnd, epochs } of directory.logs()) {
    const summary = { brokerId, logStart, logEnd, epochs: epochs.entries };
    replicas.push({ ...id, ...summary, directory, condition: hasCopy(id) ? "suspect" : "intact" });
  }
  for (const { id, reason, recorded } of directory.corruptLogs()) {
    const entries = await files.list(`${directory.path}/${logDirectoryName(id)}`);
    const hasSegments = entries.some(({ name }) => parseSegmentName(name)?.kind === "log");
    // An interrupted repair leaves the records only in the quarantined copy.
    const isBeingRepaired = hasCopy(id) && suffixedNames.includes(repairDirectoryName(id));
    const condition = hasSegments || isBeingRepaired ? "corrupt" : "missing";
    const { logStart = 0, logEnd = 0, epochs } = recorded ?? {};
    const summary = { brokerId, logStart, logEnd, epochs: epochs?.entries ?? [] };
    replicas.push({ ...id, ...summary, directory, condition, reason });
  }
  return replicas;
}

/**
 * Rebuilds a partition from its replicas, of which there must be at least one. The most complete
 * log leads, and the others quarantine what it lacks when their brokers start.
 *
 * Fails if a repair could save records that the leader would lack. Rejects with FileError.
 */
export async function rebuildPartition(
  found: readonly FoundReplica[],
  log: LogSink,
): Promise<FoundPartition | Failure> {
  const replicas = found.toSorted(byPreference);
  const leader = leaderOf(replicas);
  if (isFailure<FoundReplica>(leader)) return leader;
  for (const replica of replicas) {
    const { logStart, logEnd } = replica;
    const readable = replica.directory.get(replica);
    const fields = { leader: leader.brokerId, logEnd };
    if (readable === undefined) {
      if (leader.condition !== "missing" && containsLog(leader, replica)) continue;
      const path = pathOf(replica);
      log.warn("An unreadable replica had records that the leader lacks", { ...fields, path });
    } else if (leader.condition === "suspect" && replica !== leader && logStart < logEnd) {
      // Leader epochs do not show the gaps of a repair, so no truncation would save these records.
      const path = await readable.quarantineRecords({ from: logStart, status: "unconfirmed" });
      log.warn("Quarantined a copy of a replica whose leader was once corrupt", {
        ...fields,
        path,
      });
    }
  }
  return {
    partition: leader.partition,
    replicas: [...new Set([leader, ...replicas].map(({ brokerId }) => brokerId))],
    best: leader.brokerId,
    leaderEpoch: Math.max(...replicas.map(({ epochs }) => epochs.at(-1)?.epoch ?? 0)),
  };
}

function leaderOf(replicas: readonly FoundReplica[]): FoundReplica | Failure {
  const latest = mostCompleteLog(replicas) as FoundReplica;
  const present = replicas.filter(({ condition }) => condition !== "missing");
  // Even if the latest log is missing, its epochs show which of the others have diverged.
  const matching = present.filter((each) => containsLog(latest, each)).map((each) => each.brokerId);
  const best = present.includes(latest) ? latest : mostCompleteLog(present, matching);
  const unmeasured = present.find((each) => each.condition === "corrupt" && each.logEnd === 0);
  const leader = unmeasured ?? best ?? mostCompleteLog(present) ?? latest;
  if (leader.condition !== "corrupt") return leader;
  const repair = cli("log repair", [leader.directory.path, logDirectoryName(leader)], {
    yes: true,
  });
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${pathOf(leader)} is corrupt, and may have records that no intact replica has: ` +
      `${leader.reason}. Run \`${repair}\` and recover again. The repaired log may then become ` +
      "the leader, although it lacks the records that were corrupt.",
  );
}

/** Orders logs that the comparison considers equal. A log with gaps has fewer bytes. */
function byPreference(a: FoundReplica, b: FoundReplica): number {
  const sizeOf = (replica: FoundReplica) => replica.directory.get(replica)?.sizeBytes ?? 0;
  const byCondition = conditions.indexOf(a.condition) - conditions.indexOf(b.condition);
  return byCondition || sizeOf(b) - sizeOf(a) || a.brokerId - b.brokerId;
}

function pathOf(replica: FoundReplica): string {
  return `${replica.directory.path}/${logDirectoryName(replica)}`;
}
