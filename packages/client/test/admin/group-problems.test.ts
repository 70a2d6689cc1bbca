import { expect, test } from "vitest";
import { examineGroups, type GroupPosition } from "../../src/admin/group-problems.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

interface Queried {
  readonly partition: number;
  readonly offset: number;
}

/** Examines a group on a topic of three partitions, whose leader has ten records in each. */
async function examine(fields: Partial<GroupPosition>, ageMs: number | null, laterOffset?: number) {
  /** The partitions in whose logs the leader has looked for a record. */
  const read: number[] = [];
  const describeBacklog = ({ partition, offset }: Queried) => {
    if (offset < 10) read.push(partition);
    return { logStart: 2, highWatermark: 10, ageMs: offset < 10 ? ageMs : 0 };
  };
  const request = async (_: unknown, { body }: { body: { json?: Buffer } }) => {
    if (body.json === undefined) {
      if (laterOffset === undefined) return { errorCode: 30, groups: [] };
      const commit = {
        partitionIndex: 0,
        errorCode: 0,
        committedOffset: laterOffset,
        metadata: "",
      };
      return { errorCode: 0, groups: [], topics: [{ name: "t", partitions: [commit] }] };
    }
    const { positions } = JSON.parse(body.json.toString()) as { positions: Queried[] };
    return { errorCode: 0, json: Buffer.from(JSON.stringify(positions.map(describeBacklog))) };
  };
  const runtime = systemRuntime({ connectTimeoutMs: 1_000 });
  const topic = { topicId: "id", partitions: [0, 1, 2].map((partition) => ({ partition })) };
  const brokers = {
    runtime,
    callTimeoutMs: () => 5_000,
    attemptTimeoutMs: () => 5_000,
    capabilities: async () => ({ isSordini: true }),
    connections: { request },
    coordinatorSearches: new Map([["0 g", Promise.resolve({ host: "b", port: 1 })]]),
  };
  const metadata = {
    include: async () => undefined,
    topic: () => topic,
    lookUp: async () => topic,
    leaderOf: () => ({ address: { host: "b", port: 1 }, epoch: 0 }),
  };
  const position = { topic: "t", partition: 0, offset: 7, commitAgeMs: 0, isAssigned: true };
  const [examination] = await examineGroups({ runtime, brokers, metadata } as never, [
    { group: "g", positions: [{ ...position, ...fields }] },
  ]);
  return { ...examination, read };
}

test("the partitions that no member reads are counted without reading their logs", async () => {
  expect(await examine({ isAssigned: false }, 5)).toMatchObject({
    read: [0],
    problems: [1, 2].map((partition) => {
      return { kind: "uncommitted", partition, offset: 2, count: 8, ageMs: null };
    }),
  });
});

test("the first records of a group that has never committed have their age", async () => {
  const { problems } = await examine({ offset: null, commitAgeMs: null }, 5);
  expect(problems?.[0]).toMatchObject({ kind: "neverCommitted", offset: 2, count: 8, ageMs: 5 });
});

test.each<[Partial<GroupPosition>, number | undefined, object[]]>([
  [{}, 2, []],
  [{ isAssigned: false }, 9, []],
  [{}, 1, [{ offset: 1, count: 1 }]],
  [{}, 0, [{ offset: 0, count: 2 }]],
  [{}, undefined, [{ offset: 0, count: 2 }]],
  // The commits of an idle group are not read again.
  [{ isAssigned: false, commitAgeMs: 60_000 }, 2, [{ offset: 0, count: 2 }]],
])("with %j and the offset %j after retention, %j is lost", async (fields, later, lost) => {
  const { problems } = await examine({ offset: 0, ...fields }, 5, later);
  expect(problems?.filter(({ kind }) => kind === "deleted")).toMatchObject(lost);
});

test.each<[Partial<GroupPosition>, number | null, boolean]>([
  [{ commitAgeMs: 60_000 }, null, false],
  [{ commitAgeMs: null }, null, false],
  [{ commitAgeMs: 60_000 }, 5, true],
  [{ commitAgeMs: 0 }, null, true],
  [{ commitAgeMs: null, offset: 10 }, null, true],
  [{ commitAgeMs: null, isAssigned: false }, null, true],
])("with %j and a record of age %j, ruling out a stall is %j", async (fields, ageMs, isChecked) => {
  expect(await examine(fields, ageMs)).toMatchObject({ isChecked });
});
