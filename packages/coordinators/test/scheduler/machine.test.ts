import { failure, isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import {
  countsOf,
  emptySchedule,
  type Job,
  type ScheduleChange,
  type SchedulerCommand,
  schedulerMachine as machine,
  type SchedulerRecord,
  type SchedulerState,
} from "../../src/scheduler/index.ts";

const topicId = "BAAAAAAAAAAAAAAAAAAAAA";
const content = { partition: -1, key: null, value: new Uint8Array(3), headers: [] };
const put = (id: string, dueMs = 10): ScheduleChange => ({ kind: "schedule", id, dueMs, content });
const cancel = (id: string): ScheduleChange => ({ kind: "cancel", id });

/** Fails over after every command, to a coordinator that loads the fully compacted log. */
class Coordinator {
  state = machine.emptyState;
  limit = Infinity;
  readonly log = new Map<string, { offset: number; record: SchedulerRecord }>();
  #nextOffset = 0;
  #sequence = 0;

  get schedule() {
    return this.state.image.get(topicId) ?? emptySchedule;
  }

  run(command: SchedulerCommand) {
    const share = { used: this.schedule.memoryBytes, limit: this.limit };
    const plan = machine.plan(this.state, command, { nextOffset: this.#nextOffset, share });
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
    const { reply } = this.run({ kind: "alter", topicId, writerId, sequence, changes });
    if (isFailure(reply)) return reply.error;
    return reply.results?.map((result) => (isFailure(result) ? result.error : result.isRemoved));
  }

  advance(nowMs: number, delivered: readonly Job[] = []): readonly Job[] {
    const { reply } = this.run({ kind: "advance", topicId, nowMs, delivered });
    return isFailure(reply) ? [] : (reply.claimed ?? []);
  }
}

function expectSame(loaded: SchedulerState, planned: SchedulerState): void {
  expect(textOf(loaded)).toBe(textOf(planned));
}

function textOf({ image }: SchedulerState): string {
  const { byId, byDue, writers, ...rest } = image.get(topicId) ?? emptySchedule;
  return JSON.stringify([[...byId], [...byDue], [...writers], rest]);
}

test("jobs are claimed once, in order, and not before they are due", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("c", 20), put("b"), put("a"), put("d", 21)]);
  expect(coordinator.advance(9)).toEqual([]);
  expect(coordinator.advance(20).map(({ id }) => id)).toEqual(["b", "a", "c"]);
  expect(coordinator.advance(20)).toEqual([]);
  expect(countsOf(coordinator.schedule, 15)).toEqual({ scheduled: 4, overdue: 2, nextDueMs: 10 });
});

test("only a job that is not claimed can be cancelled", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("claimed"), put("later", 20)]);
  coordinator.advance(10);
  coordinator.alter([put("earlier", 5)]);
  const ids = ["claimed", "later", "earlier", "later"];
  expect(coordinator.alter(ids.map(cancel))).toEqual([false, true, true, false]);
  expect([...coordinator.schedule.byId]).toMatchObject([{ id: "claimed" }]);
});

test("a job that replaces one during its delivery is delivered too", () => {
  const coordinator = new Coordinator();
  coordinator.alter([put("a")]);
  const first = coordinator.advance(10);
  expect(coordinator.alter([put("a")])).toEqual([false]);
  expect(coordinator.advance(10, first)).toMatchObject([{ id: "a" }]);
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
  coordinator.alter([put("a")]);
  coordinator.advance(10, coordinator.advance(10));
  coordinator.run({ kind: "expireWriters", topicId, belowOffset: 1 });
  expect(coordinator.log.size).toBe(1);
  coordinator.run({ kind: "expireWriters", topicId, belowOffset: 2 });
  expect([coordinator.log.size, coordinator.state.image.size]).toEqual([0, 0]);
});

test("a backlog is claimed, and a topic dropped, in bounded steps", () => {
  const coordinator = new Coordinator();
  coordinator.alter(Array.from({ length: 1_100 }, (_, i) => put(`${i}`)));
  expect(coordinator.advance(10)).toHaveLength(500);
  expect(coordinator.run({ kind: "dropTopic", topicId }).isPartial).toBe(true);
  expect(coordinator.run({ kind: "dropTopic", topicId }).isPartial).toBe(false);
  expect([coordinator.log.size, coordinator.state.image.size]).toEqual([0, 0]);
});

test("the size of a round includes the memory of empty headers", () => {
  const coordinator = new Coordinator();
  const headers = Array.from({ length: 10_000 }, () => ({ key: "", value: null }));
  const job = { kind: "schedule", dueMs: 10, content: { ...content, headers } } as const;
  coordinator.alter(["a", "b"].map((id) => ({ ...job, id })));
  expect(coordinator.advance(10)).toMatchObject([{ id: "a" }]);
  expect(coordinator.advance(10)).toMatchObject([{ id: "b" }]);
});
