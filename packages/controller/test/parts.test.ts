import { failure } from "@sordini/base";
import {
  type Command,
  type CommandReply,
  changesPerPlanMax,
  emptyImage,
  type Image,
  type NewTopic,
  type Redirect,
  replay,
} from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { submitInParts } from "../src/plan/parts.ts";

function topic(name: string, partitions = 1): NewTopic {
  return { name, partitions, replicationFactor: 1, assignments: [], configs: [] };
}

function create(topics: readonly NewTopic[]): Command {
  return { kind: "createTopics", topics, validateOnly: false };
}

function many(count: number): NewTopic[] {
  return Array.from({ length: count }, (_, i) => topic(`t${i}`));
}

/** Builds topics with the given partition counts. Each topic's id is its name plus "-id". */
function imageOf(partitionCounts: Readonly<Record<string, number>>): Image {
  let image = emptyImage;
  for (const [name, count] of Object.entries(partitionCounts)) {
    const topicId = `${name}-id`;
    image = replay(image, { kind: "topic", v: 1, topicId, name, internal: false });
    for (let partition = 0; partition < count; partition++) {
      const state = { replicas: [1], isr: [1], leader: 1, leaderEpoch: 0, partitionEpoch: 0 };
      image = replay(image, { kind: "partition", v: 1, topicId, partition, ...state });
    }
  }
  return image;
}

/** Submits a command and returns the reply and the part sizes. Part number `fails` is refused. */
async function run(command: Command, { fails = -1, image = emptyImage } = {}) {
  const sizes: number[] = [];
  const submit = async (part: Command): Promise<CommandReply | Redirect> => {
    if (sizes.length === fails) {
      return { ...failure("NOT_CONTROLLER", "another one"), controllerId: 2 };
    }
    if (part.kind === "createTopics") {
      sizes.push(part.topics.length);
      const topics = part.topics.map(({ name }) => ({
        name,
        topicId: name,
        partitions: 1,
        replicationFactor: 1,
      }));
      return { kind: "createTopics", topics };
    }
    if (part.kind !== "deleteTopics") throw new Error(part.kind);
    sizes.push(part.names.length + part.topicIds.length);
    const topics = [...part.names, ...part.topicIds].map((name) => ({ name, topicId: name }));
    return { kind: "deleteTopics", topics };
  };
  const reply = await submitInParts(command, { defaultPartitions: 100, image, submit });
  const names = "topics" in reply ? reply.topics.map(({ name }) => name) : [];
  return { sizes, names, reply };
}

describe("a request for many topics", () => {
  test("is committed in several entries and gets one reply in request order", async () => {
    const topics = many(600);
    const { sizes, names } = await run(create(topics));
    expect(sizes).toEqual([250, 250, 100]);
    expect(names).toEqual(topics.map(({ name }) => name));
  });

  test("is split by partition count, but never within a topic", async () => {
    const topics = [topic("a", 300), topic("b", 200), topic("c", 1), topic("d", 3_000), topic("e")];
    expect((await run(create(topics))).sizes).toEqual([2, 1, 1, 1]);
    const byDefault = Array.from({ length: 12 }, (_, i) => topic(`t${i}`, -1));
    expect((await run(create(byDefault))).sizes).toEqual([5, 5, 2]);
  });

  test("is not split if it has an error that is only visible in the whole", async () => {
    expect((await run(create([...many(600), topic("t0")]))).sizes).toEqual([601]);
    expect((await run(create([topic("a", 9_000), topic("b", 9_000)]))).sizes).toEqual([2]);
    expect((await run(create([topic("a", Number.NaN), topic("b")]))).sizes).toEqual([2]);
  });

  test("is also split when deleting", async () => {
    const names = many(600).map(({ name }) => name);
    const deleted = await run({ kind: "deleteTopics", names, topicIds: [] });
    expect([deleted.sizes, deleted.names]).toEqual([[250, 250, 100], names]);
    const twice = await run({ kind: "deleteTopics", names: [...names, "t0"], topicIds: [] });
    expect(twice.sizes).toEqual([601]);
  });

  test("is split by partition count when deleting by name and by id", async () => {
    const image = imageOf({ a: 300, b: 200, c: 1, d: 3_000, e: 1 });
    const command = { kind: "deleteTopics", names: ["a", "b", "c"], topicIds: ["d-id", "e-id"] };
    const { sizes, names } = await run(command as Command, { image });
    expect([sizes, names]).toEqual([
      [2, 1, 1, 1],
      ["a", "b", "c", "d-id", "e-id"],
    ]);
    const twice = { kind: "deleteTopics", names: ["a", "d"], topicIds: ["d-id"] } as const;
    expect((await run(twice, { image })).sizes).toEqual([3]);
  });

  test("times out instead of being refused if a later part fails (B35)", async () => {
    const denied = await run(create(many(600)), { fails: 0 });
    expect(denied.reply).toMatchObject({ error: "NOT_CONTROLLER", controllerId: 2 });
    const doubt = await run(create(many(600)), { fails: 1 });
    expect(doubt.reply).toMatchObject({
      error: "REQUEST_TIMED_OUT",
      message: expect.stringMatching(
        /^Only the first part of the request took effect\. .*: another one$/,
      ),
    });
  });
});

describe("elections", () => {
  /** Submits an election to a fake planner for which `needed` partitions need a new leader. */
  async function elect(partitions: readonly number[] | null, needed = 0) {
    const sizes: number[] = [];
    let left = needed;
    const reply = await submitInParts(
      {
        kind: "electLeaders",
        election: "preferred",
        partitions: partitions?.map((partition) => ({ topic: "t", partition })) ?? null,
      },
      {
        defaultPartitions: 1,
        image: emptyImage,
        submit: async (part) => {
          if (part.kind !== "electLeaders") throw new Error(part.kind);
          const count = Math.min(left, changesPerPlanMax);
          left -= count;
          const found = Array.from({ length: count }, (_, i) => ({ topic: "t", partition: i }));
          const results = (part.partitions ?? found).map((each) => ({ ...each, leader: 1 }));
          sizes.push(results.length);
          return { kind: "electLeaders", results };
        },
      },
    );
    return { sizes, results: "results" in reply ? reply.results.length : reply };
  }

  test("of all partitions are repeated until a plan is not full", async () => {
    expect(await elect(null, 2_500)).toEqual({ sizes: [1_000, 1_000, 500], results: 2_500 });
    expect(await elect(null)).toEqual({ sizes: [0], results: 0 });
  });

  test("of listed partitions are split into several entries with one reply", async () => {
    const named = Array.from({ length: 2_001 }, (_, i) => i);
    expect(await elect(named)).toEqual({ sizes: [1_000, 1_000, 1], results: 2_001 });
    expect(await elect([])).toEqual({ sizes: [0], results: 0 });
  });
});

test("reassignments are split into several entries with one reply", async () => {
  const partitions = Array.from({ length: 2_001 }, (_, partition) => ({
    topic: "t",
    partition,
    replicas: [2],
  }));
  const flags = { allowReplicationFactorChange: true, validateOnly: false };
  const sizes: number[] = [];
  const reply = await submitInParts(
    { kind: "alterReassignments", partitions, ...flags },
    {
      defaultPartitions: 1,
      image: emptyImage,
      submit: async (part) => {
        if (part.kind !== "alterReassignments") throw new Error(part.kind);
        sizes.push(part.partitions.length);
        const change = { before: [1], after: [2], isMoving: true };
        return {
          kind: part.kind,
          results: part.partitions.map((each) => ({ ...each, ...change })),
        };
      },
    },
  );
  expect(sizes).toEqual([1_000, 1_000, 1]);
  expect(reply).toMatchObject({ results: partitions });
});
