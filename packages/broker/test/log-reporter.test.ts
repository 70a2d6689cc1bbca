// A partition without a leader stays offline until the controller has its replicas' reports. A
// report that has too many or too few records can make the controller elect the wrong log.
import { EpochHistory, type Failure, failure, numbersPerRequestMax } from "@sordini/base";
import { changesPerPlanMax, type LogReport } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import {
  LogReporter,
  type LogReporterOptions,
  summarizeLog,
} from "../src/lifecycle/log-reporter.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { PartitionTable } from "../src/replicas/partition-table.ts";
import { TestCluster } from "./cluster.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

const timedOut = failure("REQUEST_TIMED_OUT", "The controller did not respond");

test("all partitions get a leader after their reports have failed for six seconds", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const { topicId } = await cluster.topic("orders", { partitions: 3, replicas: [1, 2] });
  const online = () =>
    [0, 1, 2].filter((partition) => cluster.state({ topicId, partition }).leader !== -1);
  for (const id of [1, 2]) cluster.killAndFence(id);
  let isFailing = true;
  for (const id of [1, 2]) {
    const peers = cluster.network.peersOf(id);
    const reportLogs: typeof peers.reportLogs = async (...request) =>
      isFailing ? { ...timedOut, controllerId: -1 } : peers.reportLogs(...request);
    cluster.brokerOptions = { peers: { ...peers, reportLogs } };
    await cluster.startBroker(id);
  }
  await cluster.time.advance(6_000);
  expect(online()).toEqual([]);
  isFailing = false;
  await cluster.time.until(() => online().length === 3, 1_000);
});

/** Returns a log with ten synced records. Epoch 1 wrote the first five, and epoch 2 the others. */
function logWith(facts: Partial<NonNullable<Parameters<typeof summarizeLog>[0]>> = {}) {
  const offsets = { logStart: 0, durableEnd: 10, committedEnd: 0, cleanedEnd: 0 };
  const health = { online: true, acceptsDeletions: true, integrity: { isSalvaged: false } };
  return { ...offsets, ...health, epochs: epochsAt(0, 5), ...facts };
}

/** Returns the epochs 1, 2 and so on, which start at these offsets. */
function epochsAt(...starts: number[]): EpochHistory {
  return new EpochHistory(starts.map((start, index) => ({ epoch: index + 1, start })));
}

/** A reporter with `count` leaderless replicas. Each request waits until the test responds. */
function start(count: number) {
  const time = new VirtualTime();
  const table = new PartitionTable();
  const states = new Map<number, { leader: number; leaderEpoch: number }>();
  const requests: (LogReport & { respond: (error: Failure | null) => void })[] = [];
  const removing = new Set<number>();
  const reportLogs = (report: LogReport) =>
    new Promise<Failure | null>((respond) => requests.push({ ...report, respond }));
  const view = { image: { topics: new Map([["id", { partitions: states }]]) } };
  const options = { nodeId: 1, incarnationId: "process", brokerEpoch: () => 7, view };
  const ports = { partitions: table, client: { reportLogs }, timers: time, log: new MemoryLog() };
  const reporter = new LogReporter({ ...options, ...ports } as unknown as LogReporterOptions, {
    isRemoving: ({ partition }) => removing.has(partition),
  });
  const replicas = Array.from({ length: count }, (_, partition) => {
    const replica = { role: "offline", highWatermark: 0 };
    const facts = { ref: { topicId: "id", partition }, log: logWith(), isBusy: false, replica };
    states.set(partition, { leader: -1, leaderEpoch: 3 });
    table.add(facts as unknown as Partition);
    reporter.update(facts as unknown as Partition);
    return facts as typeof facts & Partition;
  });
  /** Waits for the next request, which must be the only pending one. */
  const nextRequest = async () => {
    await time.until(() => requests.length > 0, 1_000);
    expect(requests).toHaveLength(1);
    return requests.shift()!;
  };
  /** Accepts all requests until the reporter is idle, and returns the partitions in them. */
  const acceptAll = async () => {
    const reported = [];
    for (await time.advance(1_000); requests.length > 0; await time.advance(1_000)) {
      const { partitions, respond } = await nextRequest();
      reported.push(...partitions);
      expect(reported.length).toBeLessThanOrEqual(2 * count);
      respond(null);
    }
    return reported;
  };
  return { reporter, table, states, removing, replicas, nextRequest, acceptAll };
}

describe.each([
  ["succeeds", null],
  ["fails", timedOut],
])("during a request that %s", (_, response) => {
  /** Runs `event` while the first report of partition 0 is pending. Returns the later reports. */
  async function reportsAfter(event: (world: ReturnType<typeof start>, it: Partition) => void) {
    const world = start(1);
    const request = await world.nextRequest();
    event(world, world.replicas[0]!);
    request.respond(response);
    return world.acceptAll();
  }

  test("records that become durable are reported", async () => {
    const reports = await reportsAfter(({ reporter }, replica) => {
      Object.assign(replica, { log: logWith({ durableEnd: 12 }) });
      reporter.onLogProgress(replica);
    });
    expect(reports).toMatchObject([{ log: { logEnd: 12 } }]);
  });

  test("a new leader epoch without a leader gets its own report", async () => {
    const reports = await reportsAfter(({ reporter, states }, replica) => {
      for (const state of [
        { leader: 2, leaderEpoch: 4 },
        { leader: -1, leaderEpoch: 5 },
      ]) {
        states.set(0, state);
        reporter.update(replica);
      }
    });
    expect(reports).toMatchObject([{ leaderEpoch: 5 }]);
  });

  test("a controller that becomes active gets the report too", async () => {
    expect(await reportsAfter(({ reporter }) => reporter.reportAll())).toHaveLength(1);
  });

  test("a replica that is removed, or whose topic is deleted, is not reported again", async () => {
    for (const isTopicDeleted of [false, true]) {
      const reports = await reportsAfter(({ reporter, table, states }, replica) => {
        reporter.onLogProgress(replica);
        if (isTopicDeleted) states.clear();
        else {
          table.delete(replica.ref);
          reporter.update(replica);
        }
        reporter.reportAll();
      });
      expect(reports).toEqual([]);
    }
  });

  test("a broker that stops reports nothing more", async () => {
    const reports = await reportsAfter(({ reporter }) => {
      reporter.reportAll();
      reporter.stop();
    });
    expect(reports).toEqual([]);
  });
});

test("a controller that becomes active later gets every report again", async () => {
  const { reporter, acceptAll } = start(3);
  const reports = await acceptAll();
  expect(reports).toHaveLength(3);
  reporter.reportAll();
  expect(await acceptAll()).toEqual(reports);
});

test("more partitions than fit into a request are all reported, even if one fails", async () => {
  const { nextRequest, acceptAll } = start(changesPerPlanMax + 1);
  const request = await nextRequest();
  expect(request).toMatchObject({ brokerId: 1, brokerEpoch: 7, incarnationId: "process" });
  expect(request.partitions.length).toBe(changesPerPlanMax);
  request.respond(timedOut);
  const reported = new Set((await acceptAll()).map(({ partition }) => partition));
  expect(reported.size).toBe(changesPerPlanMax + 1);
});

test("a log is reported only once it can neither gain nor lose records", async () => {
  const { reporter, states, removing, replicas, acceptAll } = start(5);
  const reported = async () => (await acceptAll()).map(({ partition }) => partition);
  Object.assign(replicas[0]!, { isBusy: true });
  Object.assign(replicas[1]!.replica, { role: "follower" });
  states.set(2, { leader: 2, leaderEpoch: 4 });
  // The removal of an earlier log waits for a leader, so the election must not wait for it.
  Object.assign(replicas[3]!, { isBusy: true, log: null });
  removing.add(3);
  expect(await reported()).toEqual([3, 4]);

  Object.assign(replicas[0]!, { isBusy: false });
  Object.assign(replicas[1]!.replica, { role: "offline" });
  for (const replica of replicas.slice(0, 3)) reporter.update(replica);
  expect(await reported()).toEqual([0, 1]);
});

describe("the summary of a log", () => {
  const salvaged = { integrity: { isSalvaged: true } };
  const summarize = (log: ReturnType<typeof logWith> | null, highWatermark = 0) =>
    summarizeLog(log, { highWatermark, hasBeenInSync: false });

  test.each([
    ["is missing", null, false],
    ["is on a failed disk", logWith({ online: false, acceptsDeletions: false }), false],
    ["is salvaged and on a full disk", logWith({ ...salvaged, online: false }), false],
    ["is salvaged", logWith(salvaged), true],
    ["is on a full disk", logWith({ online: false }), true],
  ])("says whether a log that %s can lead", (_, log, canLead) => {
    expect(summarize(log) !== null).toBe(canLead);
  });

  test.each([
    ["an epoch without records", { epochs: epochsAt(0, 5, 10) }, 0, [0, 5, 10]],
    ["no such epoch on a full disk", { epochs: epochsAt(0, 9, 10), online: false }, 0, [0, 9]],
    ["no epoch beyond the synced records", { epochs: epochsAt(0, 5, 11) }, 12, [9]],
    ["the epoch of the last committed record", {}, 5, [4, 5]],
    ["no epoch of compacted offsets", { cleanedEnd: 7 }, 2, [6]],
    ["no epoch of deleted records", { logStart: 6 }, 2, [6]],
  ])("has %s", (...[, facts, highWatermark, starts]) => {
    const summary = summarize(logWith(facts), highWatermark);
    expect(summary?.epochs.map((epoch) => epoch.start)).toEqual(starts);
    expect(summary).toMatchObject({ logEnd: 10, isFull: "online" in facts });
  });

  test("has the latest epochs, and only as many as fit into a full request", () => {
    const epochs = epochsAt(...Array.from({ length: 5_000 }, (_, offset) => offset));
    const summary = summarize(logWith({ epochs, durableEnd: 5_000 }));
    expect(summary?.epochs.length).toBe(numbersPerRequestMax / changesPerPlanMax);
    expect(summary?.epochs.at(-1)?.epoch).toBe(5_000);
  });

  test.each([
    [0, -1],
    [5, 1],
    [6, 2],
    [12, 2],
  ])("has the last synced epoch below the committed offset %i", (committedEnd, epoch) => {
    const log = logWith({ committedEnd, epochs: epochsAt(0, 5, 10) });
    expect(summarize(log)?.committedEpoch).toBe(epoch);
  });
});
