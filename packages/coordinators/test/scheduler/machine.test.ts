import { failure, isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import {
  countsOf,
  emptySchedule,
  jobsOf,
  type ScheduleChange,
  type SchedulerCommand,
  schedulerMachine as machine,
  type SchedulerRecord,
  type SchedulerState,
  type StoredJob,
} from "../../src/scheduler/index.ts";

const topicId = "BAAAAAAAAAAAAAAAAAAAAA";
const content = { partition: -1, key: null, value: new Uint8Array(3), headers: [] };
const stored = { ...content, dueMs: 10, deduplicateMs: 0, cron: "", timeZone: "" };
const put = (id: string, dueMs = 10, more: Partial<StoredJob> = {}): ScheduleChange => ({
  kind: "schedule",
  id,
  job: { ...stored, dueMs, ...more },
});
const add = (id: string, deduplicateMs = 100): ScheduleChange => ({
  kind: "add",
  id,
  job: { ...stored, deduplicateMs },
});
const repeat = (dueMs: number, cron = "every 10") => put("r", dueMs, { cron });
const cancel = (id: string): ScheduleChange => ({ kind: "cancel", id });

/** Fails over after every command, to a coordinator that loads the fully compacted log. */
class Coordinator {
  state = machine.emptyState;
  limit = Infinity;
  nowMs = 10;
  readonly log = new Map<string, { offset: number; record: SchedulerRecord }>();
  #nextOffset = 0;
  #sequence = 0;

  get schedule() {
    return this.state.image.get(topicId) ?? emptySchedule;
  }

  run(command: SchedulerCommand) {
    const portion = { used: this.schedule.memoryBytes, limit: this.limit };
    const plan = machine.plan(this.state, command, { nextOffset: this.#nextOffset, portion });
    for (const record of plan.batch?.records ?? []) {
      const encoded = machine.encodeRecord(record);
      const entry = { offset: this.#nextOffset++, record: machine.decodeRecord(encoded) };
      this.log.delete(encoded.key.join());
      if (encoded.value !== null) this.log.set(encoded.key.join(), entry);
    }
    const batch = { kind: "data", records: [...this.log.values()] } as const;
    this.state = { image: machine.replay(machine.emptyState.image, [batch]) };
    expectSame(this.state, plan.state);
    return plan;
  }

  alter(changes: ScheduleChange[], { sequence = this.#sequence++, writerId = "w" } = {}) {
    const { nowMs } = this;
    const { reply } = this.run({ kind: "alter", topicId, writerId, sequence, changes, nowMs });
    if (isFailure(reply)) return reply.error;
    return reply.results?.map((result) => {
      if (isFailure(result)) return result.error;
      return result.isDuplicate ? "duplicate" : result.isRemoved || result.isPromoted;
    });
  }

  /** The ids and due times of all jobs. */
  get jobs(): string {
    return Array.from(this.schedule.byDue, ({ id, dueMs }) => `${id}@${dueMs}`).join(" ");
  }

  /** Tries to store an intent for the due jobs, and returns the ids in the partition's intent. */
  storeIntent(partition = 0, candidates = [...this.schedule.byDue]): string[] {
    const { nowMs } = this;
    const jobs = candidates
      .filter(({ dueMs }) => dueMs <= nowMs)
      .map((job) => ({ job, content, nextDueMs: job.repeat ? nowMs + 10 : -1 }));
    const batch = { partition, producerId: 1, producerEpoch: 0, fromOffset: 0 };
    this.run({ kind: "intent", topicId, batch, jobs, nowMs });
    const intent = this.schedule.intents.get(batch);
    return intent ? jobsOf(this.schedule, intent).map(({ id }) => id) : [];
  }

  finish(): void {
    this.run({ kind: "finish", topicId, partition: 0 });
  }
}

function expectSame(loaded: SchedulerState, planned: SchedulerState): void {
  expect(textOf(loaded)).toBe(textOf(planned));
}

function textOf({ image }: SchedulerState): string {
  const { memoryBytes, ...sets } = image.get(topicId) ?? emptySchedule;
  return JSON.stringify([memoryBytes, Object.values(sets).map((each) => [...each])]);
}

test("a job has at most one intent, and so has a partition", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("c", 20), put("b"), put("a"), put("d", 21)]);
  expect(coordinator.storeIntent()).toEqual(["b", "a"]);
  coordinator.nowMs = 20;
  expect([coordinator.storeIntent(), coordinator.storeIntent(1)]).toEqual([["b", "a"], ["c"]]);
  expect(countsOf(coordinator.schedule, 15)).toEqual({ scheduled: 4, overdue: 2, nextDueMs: 10 });
});

test("only a job that has no intent can be cancelled", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("begun"), put("later", 20)]);
  coordinator.storeIntent();
  coordinator.alter([put("earlier", 5)]);
  const ids = ["begun", "later", "earlier", "later"];
  expect(coordinator.alter(ids.map(cancel))).toEqual([false, true, true, false]);
  expect([...coordinator.schedule.byId]).toMatchObject([{ id: "begun" }]);
});

test("a job that replaces one during its delivery is delivered too", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("a")]);
  coordinator.storeIntent();
  expect(coordinator.alter([put("a")])).toEqual([false]);
  expect(coordinator.jobs).toBe("a@10 a@10");
  coordinator.finish();
  expect(coordinator.storeIntent()).toEqual(["a"]);
});

test("a job that was replaced after the broker read it gets no intent", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("a"), put("b")]);
  const read = [...coordinator.schedule.byDue];
  coordinator.alter([put("a")]);
  expect(coordinator.storeIntent(0, read)).toEqual(["b"]);
});

test("an id is a duplicate while its job is scheduled, being appended or remembered", () => {
  const coordinator = new Coordinator();
  expect(coordinator.alter([add("a"), add("a")])).toEqual([false, "duplicate"]);
  coordinator.storeIntent();
  expect(coordinator.alter([put("a", 50, { deduplicateMs: 1 })])).toEqual(["duplicate"]);
  coordinator.finish();
  coordinator.nowMs = 109;
  coordinator.run({ kind: "expireIds", topicId, nowMs: 109 });
  coordinator.limit = 0;
  expect(coordinator.alter([cancel("a"), add("a")])).toEqual([false, "duplicate"]);
  coordinator.limit = Infinity;
  coordinator.nowMs = 110;
  expect(coordinator.alter([add("a"), cancel("a"), add("a"), add("a", 0)])).toEqual([
    false,
    true,
    false,
    false,
  ]);
  expect(coordinator.jobs).toBe("a@10 a@10");
});

test("registering again keeps the tick, unless the expression has changed", () => {
  const coordinator = new Coordinator();
  expect(coordinator.alter([repeat(10), repeat(20), add("r", 0)])?.at(-1)).toBe("duplicate");
  expect(coordinator.storeIntent()).toEqual(["r"]);
  coordinator.alter([repeat(10), repeat(30)]);
  coordinator.finish();
  expect(coordinator.jobs).toBe("r@20");
  coordinator.alter([repeat(15, "every 5")]);
  expect(coordinator.jobs).toBe("r@15");
});

test.each([
  ["registered again", repeat(20), { ids: ["r"], left: "r@20" }],
  ["given another expression", repeat(10, "every 5"), { ids: [], left: "r@10" }],
  ["cancelled", cancel("r"), { ids: [], left: "" }],
])("a tick gets at most one intent if its job is %s meanwhile", (_, change, { ids, left }) => {
  const coordinator = new Coordinator();
  coordinator.alter([repeat(10)]);
  const read = [...coordinator.schedule.byDue];
  coordinator.alter([change]);
  expect([coordinator.storeIntent(0, read), coordinator.storeIntent(1, read)]).toEqual([ids, []]);
  coordinator.alter([change]);
  coordinator.finish();
  expect(coordinator.jobs).toBe(left);
});

test("a promoted job keeps repeating, and a cancellation ends it despite an intent", () => {
  const coordinator = new Coordinator();
  expect(coordinator.alter([repeat(20), { kind: "promote", id: "r" }])).toEqual([false, true]);
  expect(coordinator.storeIntent()).toEqual(["r"]);
  coordinator.finish();
  coordinator.nowMs = 20;
  expect(coordinator.storeIntent()).toEqual(["r"]);
  expect(coordinator.alter([cancel("r"), cancel("r")])).toEqual([true, false]);
  coordinator.finish();
  expect([coordinator.jobs, coordinator.log.size]).toEqual(["", 1]);
});

test("a retry gets the original results, and a delayed copy changes nothing", () => {
  const coordinator = new Coordinator();
  const invalid = { kind: "invalid", reason: failure("MESSAGE_TOO_LARGE", "") } as const;
  coordinator.alter([put("a")]);
  expect(coordinator.alter([cancel("a"), invalid])).toEqual([true, "MESSAGE_TOO_LARGE"]);
  const retried = coordinator.alter([cancel("a"), put("b")], { sequence: 1 });
  expect(retried).toEqual([true, "INVALID_RECORD"]);
  expect(coordinator.alter([put("a")], { sequence: 0 })).toBe("OUT_OF_ORDER_SEQUENCE_NUMBER");
  expect(coordinator.schedule.byId.size).toBe(0);
});

test("the limit refuses new ids and endless writers, but not replacing or cancelling", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("a"), put("b")]);
  coordinator.limit = 0;
  expect(coordinator.alter([put("c"), put("a")])).toEqual(["POLICY_VIOLATION", true]);
  for (let i = 0; i < 100; i++) coordinator.alter([cancel("none")], { writerId: `${i}` });
  expect(coordinator.alter([cancel("none")], { writerId: "new" })).toBe("POLICY_VIOLATION");
  expect(coordinator.alter([cancel("a")], { writerId: "new" })).toEqual([true]);
});

test("nothing remains once the jobs are delivered and the writers have expired", () => {
  const coordinator = new Coordinator();
  coordinator.alter([add("a")]);
  coordinator.storeIntent();
  coordinator.finish();
  coordinator.run({ kind: "expireIds", topicId, nowMs: 110 });
  coordinator.run({ kind: "expireWriters", topicId, belowOffset: 1 });
  expect(coordinator.log.size).toBe(1);
  coordinator.run({ kind: "expireWriters", topicId, belowOffset: 2 });
  expect([coordinator.log.size, coordinator.state.image.size]).toEqual([0, 0]);
});

test("a topic is dropped in bounded steps", () => {
  const coordinator = new Coordinator();
  coordinator.alter(Array.from({ length: 600 }, (_, i) => add(`${i}`)));
  expect(coordinator.storeIntent()).toHaveLength(600);
  expect(coordinator.run({ kind: "dropTopic", topicId }).isPartial).toBe(true);
  expect(coordinator.run({ kind: "dropTopic", topicId }).isPartial).toBe(false);
  expect([coordinator.log.size, coordinator.state.image.size]).toEqual([0, 0]);
});

test("the size of a job includes the memory of empty headers", () => {
  const coordinator = new Coordinator();
  const headers = Array.from({ length: 10_000 }, () => ({ key: "", value: null }));
  coordinator.alter([put("a", 10, { headers })]);
  expect(coordinator.schedule.byDue.first?.sizeBytes).toBeGreaterThan(1 << 20);
});
