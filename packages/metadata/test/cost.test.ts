import { assert, isFailure, Prng } from "@sordini/base";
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
  partitionsPerStepMax,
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

// A change must cost in proportion to the change. Time would tell too, on a quiet machine; the
// number of objects that the new image does not share with the old one tells on any.

const partitionsPerTopic = 500;

/** Topics of 500 partitions, three replicas each, spread evenly over the brokers. */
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

/** Every object that can be reached, but for what `known` holds. */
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

  test("the image is as large as it says", () => {
    expect(everything.size).toBeGreaterThan(300_000);
  });

  test("one partition: a few dozen objects", () => {
    expect(copiedBy([change()])).toBeLessThan(40);
  });

  test("one topic removed, of however many partitions: some dozen objects for each broker", () => {
    const removed: MetadataRecord = { kind: "topicRemoved", v: 1, topicId: ref.topicId };
    expect(copiedBy([removed])).toBeLessThan(large.brokers.size * 40);
  });

  test("one broker, one config, one producer id block: a few dozen objects", () => {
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

  test("its delta names that partition alone", () => {
    const { delta } = applyBatch(large, [change()]);
    expect(delta.topics.map((topic) => topic.partitions.length)).toEqual([1]);
    expect(delta.brokers).toEqual([]);
  });
});

test("a request that names a million topics is refused before it looks at them (B23)", () => {
  const topic = { partitions: 1, replicationFactor: 1, assignments: [] };
  const configs = [{ key: "retention.millis", value: "1" }]; // help with each would take minutes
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

  /** Plans the same edit for each of `topics`, and tells how many were refused. */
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

  test("is not written once for each of them: no string would hold that", () => {
    const { records, errors } = edited(names, {
      inherited: `0:${"1".repeat(32_000)}`,
      added: "1:1",
    });
    expect(encodeRecords(records).length).toBeLessThan(8 << 20);
    expect(errors).toEqual(["POLICY_VIOLATION"]);
  });

  test("is not read again for each of thousands of edits", () => {
    const same = names.map(() => "t0");
    const { errors } = edited(same, { inherited: ",".repeat(32_000), added: "1:1" });
    expect(errors).toEqual(["POLICY_VIOLATION"]);
  });

  test("is not compared item by item with another one", () => {
    const values = { inherited: "0:1,".repeat(8_000), added: "b,".repeat(500_000) };
    expect(edited(["t0"], values).errors).toEqual(["INVALID_CONFIG"]);
  });

  test("a short one is edited for all of them", () => {
    expect(edited(names, { inherited: "0:1,1:2", added: "2:3" }).errors).toEqual([]);
  });
});

test("topics of more partitions than one plan may change are not deleted in one (B23)", () => {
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

test("brokers are registered up to a number, and those that are known come back", () => {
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
  /** Submits again while something remains, as the controller does. */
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
    /** Records of the plans. */
    readonly sizes: readonly number[];
    readonly reply: ReplyTo<C>;
  }

  const image12k = imageOf({ topics: 24, brokers: 3 });
  const held = replicasOn(image12k, 1).length;

  test("is fenced in several plans, none too large, and comes back", () => {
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

  test("loses its leaderships before its places in the ISRs of others", () => {
    const { image } = planOnce(image12k, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
    const moved = leadershipsOf(image12k, 1).length - leadershipsOf(image, 1).length;
    expect(moved).toBe(changesPerPlanMax);
  });

  test("a clean restart registers only once everything has left the old process (I25)", () => {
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

  test("an interrupted fencing is finished before the broker is let back in", () => {
    const first = planOnce(image12k, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
    const interrupted = first.records.reduce(replay, image12k);
    const command = { kind: "unfenceBroker", brokerId: 1, brokerEpoch: 1 } as const;
    const { image, sizes } = submit(interrupted, command);
    expect(sum(sizes)).toEqual(held - changesPerPlanMax + 1);
    checkImage(image);
    expect(image.replicasByBroker.get(1)?.get(uuidOf("topic-0-"))).toContain(0);
  });

  test("stops in several plans, and then leads nothing", () => {
    const command = { kind: "shutDownBroker", brokerId: 1, brokerEpoch: 1 } as const;
    const { image, reply } = submit(image12k, command);
    expect(reply.leadershipsLeft).toBe(0);
    checkImage(image);
  });
});

describe("the work of one turn of the event loop, with 12,000 partitions", () => {
  const image = imageOf({ topics: 24, brokers: 3 });
  const fenced = finished(image, { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1 });
  /** As after a restart: all are in sync again, and broker 1 leads nothing of what it prefers. */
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
  ])("%s looks at a bounded number of partitions", (_, before, command) => {
    const looks = vi.spyOn(PersistentList.prototype, "setAll");
    try {
      const steps = planInSteps(before, command, contextWith(new Prng(1)));
      const counts: number[] = [];
      for (let isDone = false; !isDone; ) {
        looks.mockClear();
        isDone = steps.next().done === true;
        counts.push(sum(looks.mock.calls.map(([changes]) => [...changes].length)));
      }
      expect(counts.length).toBeGreaterThan(1);
      expect(Math.max(...counts)).toBeLessThanOrEqual(partitionsPerStepMax);
    } finally {
      looks.mockRestore();
    }
  });

  test("preferred leaders are elected a thousand at a time, until none is left", () => {
    const command = { kind: "electLeaders", election: "preferred", partitions: null } as const;
    const counts: number[] = [];
    for (let now = back; counts.at(-1) !== 0; ) {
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
    endpoints: [],
    rack: null,
    wasCleanShutdown: true,
  };
}
