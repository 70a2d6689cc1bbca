import { expect, test } from "vitest";
import type { JobEvent } from "../../../src/workloads/queues/jobs.ts";
import {
  type AddedJob,
  checkJobs,
  type QueueHistory,
} from "../../../src/workloads/queues/verdict.ts";

const job: AddedJob = { id: 1, kind: "delayed", dueMs: 100, isCancelled: false };
const done: JobEvent = { id: 1, worker: "b", what: "done", atMs: 500 };
const history: QueueHistory = {
  added: [job, { ...job, id: 2, kind: "poison" }, { ...job, id: 3, isCancelled: true }],
  events: [
    { id: 1, worker: "a", what: "started", atMs: 100 },
    { id: 1, worker: "b", what: "started", atMs: 400 },
    done,
    { ...done, id: 2, what: "failed" },
  ],
  appendedIds: [1, 2],
  killsBeganMs: 150,
  deadIds: [2, 2],
  killedAtMs: new Map([["a", 150]]),
};

test("repeats and the return of an interrupted job are measured, and are no violations", () => {
  expect(checkJobs(history)).toMatchObject({ repeats: 1, returnMs: [250], violations: [] });
});

test.each<[string, Partial<QueueHistory>]>([
  ["neither succeeded nor became dead letters: 2", { deadIds: [] }],
  ["started before their time: 1", { added: [{ ...job, dueMs: 101 }] }],
  ["had been cancelled: 3", { events: [done, { ...done, id: 3, what: "started" }] }],
  ["appended twice: 1", { appendedIds: [1, 2, 1] }],
  ["started twice without a failure or a kill: 1", { killsBeganMs: 401 }],
  ["they are not poison: 1", { deadIds: [1, 2] }],
  ["no job succeeded", { events: [], added: [] }],
])("the checker reports: %s", (text, change) => {
  expect(checkJobs({ ...history, ...change }).violations).toEqual([expect.stringContaining(text)]);
});
