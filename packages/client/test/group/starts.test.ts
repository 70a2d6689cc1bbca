// A member that starts too late in a partition skips records, and one that starts too early repeats
// them. These tests play the member's session, so they decide what happens between its requests.
import { errorCode } from "@sordini/base";
import { type CommitNote, encodeCommitNote } from "@sordini/model";
import { apis } from "@sordini/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Ownership } from "../../src/group/ownership.ts";
import {
  type GroupSettings,
  groupSettings,
  isLiveTopic,
  onStartsCommitted,
} from "../../src/group/settings.ts";
import { Starts } from "../../src/group/starts.ts";
import { Subscription } from "../../src/group/subscription.ts";
import { Client, type ConsumerOptions, NonRetriableError } from "../../src/index.ts";
import { consumerSettings } from "../../src/options/options.ts";
import { FakeCluster, fakeTopicId } from "../fake/fake-cluster.ts";

interface Stored {
  readonly offset: number;
  readonly metadata?: string;
  readonly leaderEpoch?: number;
}

interface MemberOptions extends Pick<ConsumerOptions, "from" | "startAt"> {
  readonly group?: string;
  readonly source?: string | RegExp;
  readonly holdsKeys?: boolean;
  readonly onCommitted?: () => void;
  /** Leaves out `from`, for which these tests otherwise pass "latest". */
  readonly hasDefaultStart?: boolean;
  readonly isLive?: (topic: string) => boolean;
}

/** Creates the topic `t`, with five records in each of three partitions. */
async function setUp(commits: readonly (Stored | undefined)[] = []) {
  const cluster = await FakeCluster.start(1);
  const client = new Client({ bootstrap: cluster.bootstrap });
  onTestFinished(() => client.close({ timeoutMs: 0 }).finally(() => cluster.close()));
  const write = (topic: string, count: number): void => {
    const records = Array.from({ length: count }, () => ({ key: null, value: "v" }));
    for (const log of cluster.topics.get(topic)?.partitions ?? []) log.write(records, 1_000);
  };
  cluster.createTopic("t", 3);
  write("t", 5);
  const coordinator = serveOffsets(cluster, [...commits]);
  const context = client.leadersContext();

  /** Returns a member that is about to join. */
  const prepare = async (options: MemberOptions = {}) => {
    const { source = "t", holdsKeys = false, onCommitted, isLive, ...rest } = options;
    const { hasDefaultStart, ...given } = rest;
    const all = {
      group: "billing",
      ...(!hasDefaultStart && { from: "latest" as const }),
      ...given,
    };
    const internal = { [onStartsCommitted]: onCommitted, [isLiveTopic]: isLive };
    const group = { ...groupSettings(all), ...internal } as GroupSettings;
    const [settings, subscription] = [consumerSettings(all), new Subscription([source])];
    const starts = new Starts({ groupId: all.group, group, settings, subscription, holdsKeys });
    await starts.prepare(context);
    /** Assigns the topic's partitions, and returns their ownerships in order. */
    const assign = async (topic = "t") => {
      const found: Ownership[] = [];
      const left = () => {
        const { topicId, partitions } = cluster.topics.get(topic)!;
        const assigned = partitions.map((_, partition) => ({ topic, topicId, partition }));
        return assigned.filter(({ partition }) => found[partition] === undefined);
      };
      const onFound = (ownerships: readonly Ownership[]): void => {
        for (const ownership of ownerships) found[ownership.partition] = ownership;
      };
      await starts.find(context, { left, onFound });
      return found;
    };
    return { starts, assign };
  };
  return { cluster, context, coordinator, write, prepare };
}

/** Serves the offsets of the first topic `t`. The two callbacks return an error code, or 0. */
function serveOffsets(cluster: FakeCluster, stored: (Stored | undefined)[]) {
  const coordinator = {
    stored,
    onFetch: (_requireStable: boolean): number => 0,
    onCommit: (): number => 0,
  };
  const { listener } = cluster.broker(0);
  listener.serve(apis.offsetFetch, ({ groups, requireStable }) => {
    const code = coordinator.onFetch(requireStable);
    const describe = (topicId: string | undefined, partitionIndex: number) => {
      const commit = topicId === fakeTopicId("t") ? stored[partitionIndex] : undefined;
      const { offset = -1, leaderEpoch = -1, metadata = "" } = commit ?? {};
      const fields = { committedOffset: offset, committedLeaderEpoch: leaderEpoch, metadata };
      return { partitionIndex, errorCode: code, ...fields };
    };
    return {
      groups: groups.map(({ groupId, topics }) => ({
        groupId,
        errorCode: 0,
        topics: (topics ?? []).map(({ topicId, partitionIndexes }) => ({
          topicId,
          partitions: partitionIndexes.map((index) => describe(topicId, index)),
        })),
      })),
    };
  });
  listener.serve(apis.offsetCommit, ({ topics }) => ({
    topics: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex, committedOffset, committedMetadata }) => {
        const code = coordinator.onCommit();
        if (code !== 0) return { partitionIndex, errorCode: code };
        stored[partitionIndex] = { offset: committedOffset, metadata: committedMetadata ?? "" };
        return { partitionIndex, errorCode: 0 };
      }),
    })),
  }));
  return coordinator;
}

/** Returns a commit of `offset` with a note of the SDK. */
function noted(offset: number, note: Partial<CommitNote> = {}): Stored {
  return { offset, metadata: encodeCommitNote({ offset, clusterId: "fake", epochs: [], ...note }) };
}

function offsetsOf(ownerships: readonly Ownership[]): number[] {
  return ownerships.map(({ offset }) => offset);
}

const earlierTopic = { topicId: "earlier", initialPartitions: 3 };

test.each([
  ["no commit", [], [5, 5, 5]],
  ["another client's commits", [{ offset: 0 }, { offset: 2 }], [0, 2, 5]],
  ["a note that the topic had two partitions", [noted(1, { initialPartitions: 2 })], [1, 5, 0]],
  ["a note without a count", [undefined, noted(0)], [5, 0, 0]],
  ["a commit of an earlier topic", [noted(3, earlierTopic)], [0, 0, 0]],
  ["a note of another cluster", [noted(3, { ...earlierTopic, clusterId: "old" })], [3, 5, 5]],
  ["a note of another offset", [{ ...noted(3, earlierTopic), offset: 2 }], [2, 5, 5]],
])('"latest" with %s', async (_, commits, expected) => {
  const { starts, assign } = await (await setUp(commits)).prepare();
  expect(starts.mayMissRecords).toBe(expected.includes(5));
  expect(offsetsOf(await assign())).toEqual(expected);
});

test("a start time applies only to the partitions without a commit", async () => {
  const { prepare } = await setUp([noted(3, earlierTopic), { offset: 2 }]);
  const { starts, assign } = await prepare({ from: { timestampMs: 2_000 } });
  expect([starts.mayMissRecords, offsetsOf(await assign())]).toEqual([false, [0, 2, 5]]);
});

test.each([
  ["latest", [], [3, 3, 3]],
  ["earliest", [], [3, 3, 3]],
  ["latest", [noted(1, { initialPartitions: 2 })], [2, 2, 2]],
  ["earliest", [noted(1, { initialPartitions: 2 })], [2, 3, 3]],
] as const)("%s passes the initial partition count on (%#)", async (from, commits, expected) => {
  const ownerships = await (await (await setUp(commits)).prepare({ from })).assign();
  expect(ownerships.map(({ initialPartitions }) => initialPartitions)).toEqual(expected);
});

test('"latest" skips nothing in a partition or topic that appears after the join', async () => {
  const { cluster, context, write, prepare } = await setUp();
  const { assign } = await prepare({ source: /^t/ });
  cluster.addPartition("t");
  cluster.createTopic("t2", 1);
  for (const topic of ["t", "t2"]) write(topic, 1);
  await context.metadata.refresh();
  expect([offsetsOf(await assign()), offsetsOf(await assign("t2"))]).toEqual([[6, 6, 6, 0], [0]]);
});

test("a member resumes in a topic that it knows only through its pattern", async () => {
  const { prepare } = await setUp([{ offset: 1 }, { offset: 2 }, { offset: 3 }]);
  const { assign } = await prepare({ source: /^t/, from: "earliest" });
  expect(offsetsOf(await assign())).toEqual([1, 2, 3]);
});

test("a member joins during an open transaction, but starts at its offsets", async () => {
  const { coordinator, prepare } = await setUp([{ offset: 1 }]);
  coordinator.onFetch = (requireStable) => {
    if (!requireStable) return 0;
    coordinator.stored[0] = { offset: 4 };
    coordinator.onFetch = () => 0;
    return errorCode("UNSTABLE_OFFSET_COMMIT");
  };
  const { assign } = await prepare();
  expect(coordinator.stored).toEqual([{ offset: 1 }]);
  expect(offsetsOf(await assign())).toEqual([4, 5, 5]);
});

test("an offset is not applied to a topic that is created again during its lookup", async () => {
  const { cluster, context, write, prepare } = await setUp([{ offset: 3 }]);
  let recreated: Promise<unknown> | undefined;
  const recreate = () => {
    cluster.createTopic("t", 3);
    write("t", 5);
    return context.metadata.refresh();
  };
  const startAt = () => (recreated ??= recreate()).then(() => undefined);
  const { assign } = await prepare({ from: "earliest", startAt });
  expect(offsetsOf(await assign())).toEqual([0, 0, 0]);
});

test("a lookup is repeated after an error, unless that is fatal", async () => {
  const { coordinator, prepare } = await setUp([{ offset: 3 }]);
  const { assign } = await prepare();
  coordinator.onFetch = () => {
    coordinator.onFetch = () => 0;
    return errorCode("UNKNOWN_SERVER_ERROR");
  };
  expect(offsetsOf(await assign())).toEqual([3, 5, 5]);
  const failing = await prepare({ startAt: () => Promise.reject(new NonRetriableError("No row")) });
  await expect(failing.assign()).rejects.toThrow("No row");
});

test("the epochs that the group has read are kept, so that a truncation is noticed", async () => {
  const epochs = [{ epoch: 2, start: 1 }];
  const { prepare } = await setUp([
    { ...noted(3, { epochs }), leaderEpoch: 2 },
    { offset: 3, leaderEpoch: 0 },
    { offset: 3, leaderEpoch: 2 },
  ]);
  const ownerships = await (await prepare()).assign();
  const read = ownerships.map(({ assigned }) => assigned.epochs.entries);
  expect(read).toEqual([epochs, [{ epoch: 0, start: 0 }], []]);
});

test("only the group's next owner skips the records that a note calls finished", async () => {
  const { coordinator, prepare } = await setUp([{ offset: 0 }, { offset: 0, metadata: "own" }]);
  const ownershipsOf = async (options: MemberOptions) => (await prepare(options)).assign();
  const [first, withMetadata] = await ownershipsOf({ holdsKeys: true });
  // A note would replace the application's metadata.
  expect([first?.writesNote, withMetadata?.writesNote]).toEqual([true, false]);
  first!.assigned.noteEpoch(0, 0);
  first!.open({ offset: 0, nextOffset: 1 }).key = "bad";
  first!.finish(Object.assign(first!.open({ offset: 1, nextOffset: 2 }), { key: "good" }));
  coordinator.stored[0] = noted(0, { held: first!.uncommitted!.held! });

  const [next] = await ownershipsOf({ holdsKeys: true });
  const [copied] = await ownershipsOf({ holdsKeys: true, group: "audit" });
  const recalled = [next, copied].map((owner) => owner?.heldKeys?.recall(1, "good", 0));
  expect(recalled).toEqual(["finished", null]);
  // An owner that does not use the note erases it before it repeats any record.
  const [unkeyed] = await ownershipsOf({});
  expect(unkeyed?.uncommitted).toEqual({ offset: 0, round: 0, held: undefined });
  expect(unkeyed?.heldKeys).toBeUndefined();
});

test("without from, a group reads each partition that has no commit in full", async () => {
  const { prepare } = await setUp([{ offset: 2 }]);
  const { starts, assign } = await prepare({ hasDefaultStart: true });
  expect(starts.mayMissRecords).toBe(false);
  expect(offsetsOf(await assign())).toEqual([2, 0, 0]);
});

test("a live topic starts at its end, while other topics are read in full", async () => {
  const { cluster, write, prepare } = await setUp();
  cluster.createTopic("requests", 2);
  write("requests", 4);
  const isLive = (topic: string) => topic === "requests";
  const { assign } = await prepare({ hasDefaultStart: true, source: /^(t|requests)$/, isLive });
  expect(offsetsOf(await assign("requests"))).toEqual([4, 4]);
  expect(offsetsOf(await assign("t"))).toEqual([0, 0, 0]);
});

test("with onStartsCommitted, a record that is sent during the join is not skipped", async () => {
  const { context, coordinator, write, prepare } = await setUp([{ offset: 2 }]);
  const onCommitted = vi.fn(() => coordinator.stored.map((commit) => commit?.offset));
  const { starts, assign } = await prepare({ onCommitted });
  write("t", 1);
  const committed = starts.commitEnds(context, () => ({ id: "member", epoch: 1 }));
  expect(offsetsOf(await assign())).toEqual([2, 5, 5]);
  await committed;
  expect(onCommitted).toHaveReturnedWith([2, 5, 5]);
  expect(starts.mayMissRecords).toBe(false);
});

test("with onStartsCommitted, a partition that was added is still read in full", async () => {
  const { context, prepare } = await setUp([noted(2, { initialPartitions: 2 })]);
  const { starts, assign } = await prepare({ onCommitted: () => {} });
  await starts.commitEnds(context, () => ({ id: "member", epoch: 1 }));
  expect(offsetsOf(await assign())).toEqual([2, 5, 0]);
});

test("with onStartsCommitted, a coordinator that lacks a new topic delays the start", async () => {
  const { context, coordinator, write, prepare } = await setUp();
  const { starts, assign } = await prepare({ onCommitted: () => write("t", 1) });
  // Kafka 3.9 responds to OffsetFetch for any topic, so only the commit shows that it lags.
  const errors = [errorCode("UNKNOWN_TOPIC_OR_PARTITION")];
  coordinator.onCommit = () => errors.pop() ?? 0;
  await starts.commitEnds(context, () => ({ id: "member", epoch: 1 }));
  expect(offsetsOf(await assign())).toEqual([5, 5, 5]);
});

test("with onStartsCommitted, a deleted topic does not delay the start", async () => {
  const { cluster, context, coordinator, prepare } = await setUp();
  const onCommitted = vi.fn();
  const { starts } = await prepare({ onCommitted });
  cluster.topics.delete("t");
  coordinator.onCommit = () => errorCode("UNKNOWN_TOPIC_OR_PARTITION");
  await starts.commitEnds(context, () => ({ id: "member", epoch: 1 }));
  expect(onCommitted).toHaveBeenCalledOnce();
});
