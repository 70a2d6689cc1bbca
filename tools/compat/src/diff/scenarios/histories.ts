import { errorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { listOffsetsRequest } from "../fixtures.ts";
import { LogHistory, nodeIds } from "../log-history.ts";
import type { Json } from "../normalize.ts";
import { type ReadPosition, readToEnd } from "../read-to-end.ts";
import type { Scenario } from "../session.ts";

const events = {
  elect: (log) => log.elect(),
  move: (log) => log.move(),
  expire: (log) => log.expire(),
  compact: (log) => log.compact(),
  "delete earlier rounds": (log) => log.deleteRecords(0),
  "delete into batch": (log) => log.deleteRecords(2),
  "delete into abort": (log) => log.deleteRecords(5),
  "delete all": (log) => log.deleteRecords(9),
} satisfies Record<string, (log: LogHistory) => Promise<void>>;

/** The events of one step follow each other without a write in between. */
type Step = readonly (keyof typeof events)[];

/** The steps of each log before and after a restart of both nodes. */
const histories: readonly Record<"before" | "after", readonly Step[]>[] = [
  { before: [["elect", "elect"]], after: [["delete earlier rounds"], ["move"]] },
  { before: [["elect"], ["expire"]], after: [["compact"], ["expire", "move"]] },
  { before: [["elect"], ["compact"]], after: [["move"], ["delete into abort", "elect"]] },
  {
    before: [["delete into abort", "move"]],
    after: [
      ["compact", "elect"],
      ["elect", "expire"],
    ],
  },
  { before: [["compact", "move"], ["delete all"]], after: [["delete into batch", "compact"]] },
  { before: [["elect"], ["delete into batch"]], after: [["elect"], ["delete all", "elect"]] },
];

/**
 * Logs that have been through elections, replica moves, restarts, retention, DeleteRecords and
 * compaction, with transactions in between. After each step, it compares what consumers see that
 * return from any earlier position.
 */
export const logHistories: Scenario = {
  name: "log-histories",
  isReplicated: true,
  async run(session) {
    const logs = [];
    for (const [index, { before, after }] of histories.entries()) {
      const [name, log] = [`log ${index + 1}`, await LogHistory.create(session)];
      await runSteps(log, name, before);
      logs.push({ name, log, after });
    }
    for (const nodeId of nodeIds) {
      await session.target.restart?.(nodeId);
      for (const { log } of logs) await log.settle();
    }
    for (const { name, log, after } of logs) {
      await log.settle();
      await observe(log, `${name}, restarted`);
      await runSteps(log, name, [...after, []]);
    }
  },
};

async function runSteps(log: LogHistory, name: string, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    await log.writeRound();
    for (const event of step) await events[event](log);
    await observe(log, [name, `round ${log.rounds.length - 1}`, ...step].join(", "));
  }
}

async function observe(log: LogHistory, label: string): Promise<void> {
  const { session, rounds, leaderEpoch } = log;
  const epochEnds: Record<string, Json> = {
    current: await epochEnd(log, leaderEpoch),
    future: await epochEnd(log, leaderEpoch + 1),
  };
  const offsets: Record<string, Json> = {
    earliest: await listOffset(log, { timestamp: -2 }),
    latest: await listOffset(log, { timestamp: -1 }),
    stable: await listOffset(log, { timestamp: -1, isolationLevel: 1 }),
  };
  for (const [index, round] of rounds.entries()) {
    const { firstOffset, endOffset, timestamp, leaderEpoch: lastFetchedEpoch } = round;
    epochEnds[`round ${index}`] = await epochEnd(log, round.leaderEpoch);
    offsets[`round ${index}`] = await listOffset(log, { timestamp });
    session.observe(apis.fetch, `${label}: reader of round ${index}`, {
      start: await read(log, { offset: firstOffset }),
      inAbort: await read(log, { offset: firstOffset + 5, lastFetchedEpoch }),
      end: await read(log, { offset: endOffset, lastFetchedEpoch }),
      // After an unclean election, a consumer can be beyond the end of its epoch.
      beyond: await read(log, { offset: endOffset + 7, lastFetchedEpoch }),
    });
  }
  session.observe(apis.offsetForLeaderEpoch, label, epochEnds);
  session.observe(apis.listOffsets, label, offsets);
}

async function epochEnd(log: LogHistory, leaderEpoch: number): Promise<string> {
  const topics = [{ topic: log.topic.name, partitions: [{ partition: 0, leaderEpoch }] }];
  const response = await log.session.send(apis.offsetForLeaderEpoch, { topics });
  const found = response.topics[0]?.partitions[0];
  if (found?.errorCode !== 0) return errorName(found?.errorCode ?? -1);
  return `${found.endOffset}@${epochName(log, found.leaderEpoch)}`;
}

async function listOffset(
  log: LogHistory,
  { timestamp, isolationLevel = 0 }: { timestamp: number; isolationLevel?: number },
): Promise<Json> {
  const request = { ...listOffsetsRequest(log.topic, timestamp), isolationLevel };
  const found = (await log.session.send(apis.listOffsets, request)).topics[0]?.partitions[0];
  if (found?.errorCode !== 0) return errorName(found?.errorCode ?? -1);
  return { offset: found.offset, epoch: epochName(log, found.leaderEpoch) };
}

async function read(log: LogHistory, position: ReadPosition): Promise<Json> {
  const { first, records } = await readToEnd(log.session, log.topic, position);
  const { errorCode, logStartOffset, lastStableOffset, highWatermark, divergingEpoch } = first;
  if (errorCode !== 0) return errorName(errorCode);
  const offsets = `${logStartOffset} ${lastStableOffset} ${highWatermark}`;
  const { epoch, endOffset } = divergingEpoch;
  if (epoch >= 0) return { offsets, diverging: `${endOffset}@${epochName(log, epoch)}` };
  const delivered = records.map((each) => `${each.offset}@${epochName(log, each.leaderEpoch)}`);
  return { offsets, records: delivered.join(" ") };
}

/** The brokers raise epochs by different amounts, so an epoch is named after its first round. */
function epochName({ rounds, leaderEpoch }: LogHistory, epoch: number): string {
  const index = rounds.findIndex((round) => round.leaderEpoch === epoch);
  if (index >= 0) return `r${index}`;
  if (epoch === leaderEpoch) return "current";
  return epoch === -1 ? "unknown" : "other";
}
