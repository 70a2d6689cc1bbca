import { assert, isFailure, itemsPerTickMax, Prng } from "@sordini/base";
import { describe, expect, test, vi } from "vitest";
import {
  applyBatch,
  changesPerPlanMax,
  type Command,
  emptyImage,
  encodeRecords,
  type Image,
  leadershipsOf,
  type MetadataRecord,
  type PartitionState,
  PersistentList,
  type Plan,
  partitionOf,
  partitionsPerPlanMax,
  plan,
  planInSteps,
  registeredBrokersMax,
  type ReplyTo,
  replay,
  replicasOn,
} from "../src/index.ts";
import { contextWith } from "./histories.ts";
import { checkImage } from "./invariants.ts";
import { uuidOf } from "./world.ts";

// The cost of a change must be proportional to its size. Timing is unreliable on a busy machine, so
// these tests count the objects that the new image does not share with the old one.

const partitionsPerTopic = 500;

/** Builds topics of 500 partitions with three replicas each, spread evenly over the brokers. */
function imageOf({ topics, brokers }: { topics: number; brokers: number }): Image {
  let image = emptyImage;
  for (let brokerId = 1; brokerId <= brokers; brokerId++) {
    image = replay(image, registered(brokerId));
  }
  for (let topic = 0; topic < topics; topic++) image = withTopic(image, topic);
  return image;
}

function registered(brokerId: number): MetadataRecord {
  return {
    kind: "brokerRegistered",
    v: 1,
    brokerId,
    brokerEpoch: brokerId,
    incarnationId: uuidOf("process"),
    directoryIds: [uuidOf("disk")],
    supportedLevel: 1,
    endpoints: [],
    rack: null,
    fenced: false,
    inControlledShutdown: false,
  };
}

function withTopic(image: Image, topic: number): Image {
  const topicId = uuidOf(`topic-${topic}-`);
  const name = `topic-${topic}`;
  let after = replay(image, { kind: "topic", v: 1, topicId, name, internal: false });
  for (let partition = 0; partition < partitionsPerTopic; partition++) {
    const replicas = [0, 1, 2].map((i) => 1 + ((topic + partition + i) % image.brokers.size));
    after = replay(after, {
      kind: "partition",
      v: 1,
      topicId,
      partition,
      replicas,
      isr: replicas.toSorted((a, b) => a - b),
      leader: replicas[0] ?? -1,
      leaderEpoch: 0,
      partitionEpoch: 0,
    });
  }
  return after;
}

/** Returns all objects reachable from `root`, except those in `known`. */
function reachable(root: object, known: ReadonlySet<object> = new Set()): Set<object> {
  const found = new Set<object>();
  const left = [root];
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    if (found.has(next) || known.has(next)) continue;
    found.add(next);
    left.push(...Object.values(next).filter((value) => typeof value === "object" && value));
  }
  return found;
}

describe("the cost of a change to an image of 100,000 partitions", () => {
  const large = imageOf({ topics: 200, brokers: 6 });
  const everything = reachable(large);

  function copiedBy(records: readonly MetadataRecord[]): number {
    return reachable(records.reduce(replay, large), everything).size;
  }

  const ref = { topicId: uuidOf("topic-7-"), partition: 77 };

  function change(): MetadataRecord {
    const { isr, replicas } = partitionOf(large, ref) as PartitionState;
    const leader = replicas[1] as number;
    return {
      kind: "partitionChanged",
      v: 1,
      ...ref,
      isr,
      leader,
      leaderEpoch: 1,
      partitionEpoch: 1,
    };
  }

  test("the test image has the expected size", () => {
    expect(everything.size).toBeGreaterThan(300_000);
  });

  test("changing one partition copies a few dozen objects", () => {
    expect(copiedBy([change()])).toBeLessThan(40);
  });

  test("removing a topic copies a few dozen objects per broker, regardless of its size", () => {
    const removed: MetadataRecord = { kind: "topicRemoved", v: 1, topicId: ref.topicId };
    expect(copiedBy([removed])).toBeLessThan(large.brokers.size * 40);
  });

  test("changing a broker, a config and the producer ids copies a few dozen objects", () => {
    const fenced: MetadataRecord = {
      kind: "brokerChanged",
      v: 1,
      brokerId: 1,
      brokerEpoch: 1,
      fenced: true,
    };
    const config: MetadataRecord = {
      kind: "configSet",
      v: 1,
      resource: { type: "topic", name: "topic-7" },
      key: "retention.ms",
      value: "1",
    };
    const ids: MetadataRecord = { kind: "producerIdsGiven", v: 1, nextProducerId: 1000 };
    expect(copiedBy([fenced, config, ids])).toBeLessThan(40);
  });

  test("the delta contains only the changed partition", () => {
    const { delta } = applyBatch(large, [change()]);
    expect(delta.topics.map((topic) => topic.partitions.length)).toEqual([1]);
    expect(delta.brokers).toEqual([]);
  });
});

test("rejects a request for a million topics without validating them (B23)", () => {
  const topic = { partitions: 1, replicationFactor: 1, assignments: [] };
  // Suggesting a name for each would take minutes.
  const configs = [{ key: "retention.millis", value: "1" }];
  const topics = Array.from({ length: 1_000_000 }, (_, i) => ({
    ...topic,
    name: `t${i}`,
    configs,
  }));
  const command = { kind: "createTopics", topics, validateOnly: false } as const;
  const refused = plan(emptyImage, command, contextWith(new Prng(1)));
  expect(refused).toMatchObject({ error: "POLICY_VIOLATION" });
});

describe("a long list that all topics inherit (B23)", () => {
  const key = "leader.replication.throttled.replicas";
  const names = Array.from({ length: 3_000 }, (_, i) => `t${i}`);

  /** Plans the same edit for each topic, and returns the records and the distinct errors. */
  function edited(topics: readonly string[], values: { inherited: string; added: string }) {
    const resource = { type: "cluster", name: "" } as const;
    const value = values.inherited;
    let image = replay(emptyImage, { kind: "configSet", v: 1, resource, key, value });
    for (const name of new Set(topics)) {
      const topicId = uuidOf(`${name}-`);
      image = replay(image, { kind: "topic", v: 1, topicId, name, internal: false });
    }
    const changes = topics.map((name) => {
      const resource = { type: "topic", name } as const;
      return { resource, key, value: values.added, items: "append" } as const;
    });
    const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
    const planned = plan(image, command, contextWith(new Prng(1)));
    assert(!isFailure(planned), "each resource has its own result");
    const errors = planned.reply.results.flatMap((each) => ("error" in each ? each.error : []));
    return { records: planned.records, errors: [...new Set(errors)] };
  }

  test("is not copied into a record for every topic", () => {
    const { records, errors } = edited(names, {
      inherited: `0:${"1".repeat(32_000)}`,
      added: "1:1",
    });
    expect(encodeRecords(records).length).toBeLessThan(8 << 20);
    expect(errors).toEqual(["POLICY_VIOLATION"]);
  });

  test("is not parsed again for each of thousands of edits", () => {
    const same = names.map(() => "t0");
    const { errors } = edited(same, { inherited: ",".repeat(32_000), added: "1:1" });
    expect(errors).toEqual(["POLICY_VIOLATION"]);
  });

  test("is not compared with another list in quadratic time", () => {
    const values = { inherited: "0:1,".repeat(8_000), added: "b,".repeat(500_000) };
    expect(edited(["t0"], values).errors).toEqual(["INVALID_CONFIG"]);
  });

  test("can be edited for all topics if it is short", () => {
    expect(edited(names, { inherited: "0:1,1:2", added: "2:3" }).errors).toEqual([]);
  });
});

test("rejects the deletions that exceed the partition limit of one plan (B23)", () => {
  const image = imageOf({ topics: 24, brokers: 3 });
  const names = [...image.topicIds.keys()].sort();
  const command = { kind: "deleteTopics", names, topicIds: [] } as const;
  const planned = plan(image, command, contextWith(new Prng(1)));
  assert(!isFailure(planned), "deleted in part");
  const refused = planned.reply.topics.filter(isFailure);
  expect(planned.records.length).toBe(partitionsPerPlanMax / partitionsPerTopic);
  expect(refused.map(({ name }) => name)).toEqual(names.slice(planned.records.length));
  checkImage(planned.image);
});

test("limits the number of registered brokers, but lets known brokers register again", () => {
  let image = emptyImage;
  const register = (brokerId: number) =>
    plan(image, { kind: "registerBroker", ...restartOf(brokerId) }, contextWith(new Prng(1)));
  for (let brokerId = 1; brokerId <= registeredBrokersMax; brokerId++) {
    const planned = register(brokerId);
    assert(!isFailure(planned), `broker ${brokerId} is one of the first`);
    ({ image } = planned);
  }
  expect(register(registeredBrokersMax + 1)).toMatchObject({ error: "POLICY_VIOLATION" });
  image = replay(image, { kind: "brokerUnregistered", v: 1, brokerId: 7, brokerEpoch: 7 });
  expect(register(registeredBrokersMax + 1)).toMatchObject({ reply: { kind: "registerBroker" } });
  expect(register(8)).toMatchObject({ reply: { brokerEpoch: 8 } });
});

describe("a broker with more partitions than one plan may change (B23)", () => {
  /** Resubmits the command while work remains, as the controller does. */
  function submit<C extends Command>(image: Image, command: C): Submitted<C> {
    const sizes: number[] = [];
    let after = image;
    for (;;) {
      const { records, reply } = planOnce(after, command);
      after = records.reduce(replay, after);
      sizes.push(records.length);
      assert(sizes.length < 20, `${command.kind} makes no progress`);
      expect(records.length).toBeLessThanOrEqual(changesPerPlanMax + 1);
      if (!("remaining" in reply) || reply.remaining === 0) return { image: after, sizes, reply };
    }
  }

  interface Submitted<C extends Command> {
    readonly image: Image;
    /** The number of records in each plan. */
    readonly sizes: readonly number[];
    readonly reply: ReplyTo<C>;
  }

  const image12k = imageOf({ topics: 24, brokers: 3 });
  const held = replicasOn(image12k, 1).length;

  test("is fenced in several bounded plans and can rejoin", () => {
    const fenced = submit(image12k, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
    expect(sum(fenced.sizes)).toBe(held + 1);
    checkImage(fenced.image);

    const again = { kind: "registerBroker", ...restartOf(1) } as const;
    const registered = submit(fenced.image, again);
    expect(registered.reply.brokerEpoch).toBe(4);
    const back = submit(registered.image, { kind: "unfenceBroker", brokerId: 1, brokerEpoch: 4 });
    expect(back.sizes).toEqual([1]);
    checkImage(back.image);
  });

  test("loses its leaderships before it is removed from other ISRs", () => {
    const { image } = planOnce(image12k, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
    const moved = leadershipsOf(image12k, 1).length - leadershipsOf(image, 1).length;
    expect(moved).toBe(changesPerPlanMax);
  });

  test("registers after a clean restart only once the old process is fully fenced (I25)", () => {
    const command = { kind: "registerBroker", ...restartOf(1) } as const;
    const first = planOnce(image12k, command);
    expect(first.reply).toEqual({
      kind: "registerBroker",
      brokerEpoch: -1,
      remaining: held - changesPerPlanMax,
    });
    const { image, reply } = submit(image12k, command);
    expect(reply.brokerEpoch).toBe(4);
    checkImage(image);
  });

  test("is unfenced only after an interrupted fencing has been completed", () => {
    const first = planOnce(image12k, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
    const interrupted = first.records.reduce(replay, image12k);
    const command = { kind: "unfenceBroker", brokerId: 1, brokerEpoch: 1 } as const;
    const { image, sizes } = submit(interrupted, command);
    expect(sum(sizes)).toEqual(held - changesPerPlanMax + 1);
    checkImage(image);
    expect(image.replicasByBroker.get(1)?.get(uuidOf("topic-0-"))).toContain(0);
  });

  test("hands over all leaderships in several plans on shutdown", () => {
    const command = { kind: "shutDownBroker", brokerId: 1, brokerEpoch: 1 } as const;
    const { image, reply } = submit(image12k, command);
    expect(reply.leadershipsLeft).toBe(0);
    checkImage(image);
  });
});

describe("the work per event-loop tick with 12,000 partitions", () => {
  const image = imageOf({ topics: 24, brokers: 3 });
  const fenced = finished(image, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
  /** The state after a restart: broker 1 is in sync again but leads no partitions. */
  const back = inSyncAgain(
    finished(fenced, { kind: "unfenceBroker", brokerId: 1, brokerEpoch: 1 }),
  );

  test.each<[string, Image, Command]>([
    ["fencing", image, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 }],
    ["unfencing", fenced, { kind: "unfenceBroker", brokerId: 1, brokerEpoch: 1 }],
    ["a controlled shutdown", image, { kind: "shutDownBroker", brokerId: 1, brokerEpoch: 1 }],
    [
      "preferred elections",
      back,
      { kind: "electLeaders", election: "preferred", partitions: null },
    ],
  ])("%s changes a bounded number of partitions per step", (_, before, command) => {
    const setAllSpy = vi.spyOn(PersistentList.prototype, "setAll");
    try {
      const steps = planInSteps(before, command, contextWith(new Prng(1)));
      const counts: number[] = [];
      for (let isDone = false; !isDone;) {
        setAllSpy.mockClear();
        isDone = steps.next().done === true;
        counts.push(sum(setAllSpy.mock.calls.map(([changes]) => [...changes].length)));
      }
      expect(counts.length).toBeGreaterThan(1);
      expect(Math.max(...counts)).toBeLessThanOrEqual(itemsPerTickMax);
    } finally {
      setAllSpy.mockRestore();
    }
  });

  test("preferred leaders are elected 1,000 at a time until none remain", () => {
    const command = { kind: "electLeaders", election: "preferred", partitions: null } as const;
    const counts: number[] = [];
    for (let now = back; counts.at(-1) !== 0;) {
      const planned = planOnce(now, command);
      expect(planned.reply.results.length).toBe(planned.records.length);
      counts.push(planned.records.length);
      now = planned.image;
    }
    expect(counts).toEqual([1_000, 1_000, 1_000, 1_000, 0]);
  });
});

function planOnce<C extends Command>(image: Image, command: C): Plan<ReplyTo<C>> {
  const planned = plan(image, command, contextWith(new Prng(1)));
  assert(!isFailure(planned), `${command.kind} was refused`);
  return planned;
}

function finished(image: Image, command: Command): Image {
  const planned = planOnce(image, command);
  const { reply } = planned;
  const isDone = !("remaining" in reply) || reply.remaining === 0;
  return isDone ? planned.image : finished(planned.image, command);
}

function inSyncAgain(image: Image): Image {
  const changes = replicasOn(image, 1).map(
    (state): MetadataRecord => ({
      kind: "partitionChanged",
      v: 1,
      topicId: state.topicId,
      partition: state.partition,
      isr: [1, 2, 3],
      leader: state.leader,
      leaderEpoch: state.leaderEpoch,
      partitionEpoch: state.partitionEpoch + 1,
    }),
  );
  return changes.reduce(replay, image);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}

function restartOf(brokerId: number) {
  return {
    brokerId,
    incarnationId: uuidOf("second-process"),
    directoryIds: [uuidOf("disk")],
    supportedLevel: 1,
    endpoints: [],
    rack: null,
    wasCleanShutdown: true,
  };
}
