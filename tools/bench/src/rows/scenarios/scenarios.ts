import { setTimeout as sleep } from "node:timers/promises";
import type { OpenQueue, ScenarioRun } from "./run.ts";
import type { Work } from "./system.ts";
import type { Outcome } from "./verdict.ts";

export interface Scenario {
  readonly name: string;
  readonly title: string;
  readonly ideal: Outcome;
  play(run: ScenarioRun): Promise<void>;
}

export const scenarios: readonly Scenario[] = [
  {
    name: "blocking",
    title: "50 synchronous jobs of 0.7 s, and one of 35 s",
    ideal: eachOnce(51),
    async play(run) {
      const [short, long] = [await run.open("short"), await run.open("long")];
      await addAll(short, 50, { blockMs: 700 });
      await long.add({ id: 0, blockMs: 35_000 });
      short.startWorker({ concurrency: 50 });
      long.startWorker({ concurrency: 1 });
    },
  },
  {
    name: "restart",
    title: "The servers restart under 6 jobs of 40 s",
    ideal: eachOnce(6),
    async play(run) {
      const queue = await run.open("exports", { attempts: 1 });
      await addAll(queue, 6, { waitMs: 40_000 });
      for (let count = 0; count < 2; count++) queue.startWorker({ concurrency: 5 });
      await run.untilStarts(6);
      await run.servers.restart("SIGTERM");
    },
  },
  {
    name: "crash",
    title: "One of 30 jobs kills its worker, which runs 10 at a time",
    ideal: { succeeded: 29, dead: 1, starts: 30 },
    async play(run) {
      const queue = await run.open("thumbnails");
      await queue.add({ id: 0, waitMs: 1_000, end: "crash" });
      await addAll(queue, 29, { waitMs: 1_500 });
      queue.startWorker({ concurrency: 10 });
    },
  },
  {
    name: "rate-limit",
    title: "100 jobs call an API that allows 10 a second, and refuses one job 8 times",
    ideal: { ...eachOnce(100), starts: 108 },
    async play(run) {
      const queue = await run.open("calls");
      await queue.add({ id: 0, apiRefusals: 8 });
      await addAll(queue, 99, { apiRefusals: 0 });
      queue.startWorker({ concurrency: 50, startsPerSecond: 8 });
    },
  },
  {
    name: "backlog",
    title: "A backlog of 60 jobs outlasts the topic's retention",
    ideal: eachOnce(60),
    async play(run) {
      const queue = await run.open("imports", { retentionMs: 10_000 });
      queue.startWorker({ concurrency: 1 });
      await addAll(queue, 60, { waitMs: 500 });
    },
  },
  {
    name: "delayed",
    title: "3,000 delayed jobs become due while the servers are killed and restarted",
    ideal: eachOnce(3_000),
    async play(run) {
      const queue = await run.open("reminders");
      queue.startWorker({ concurrency: 50 });
      await Promise.all(idsUpTo(3_000).map((id) => queue.add({ id }, { delayMs: id * 10 })));
      await run.untilStarts(100);
      await run.servers.restart("SIGKILL");
      await run.servers.restart("SIGTERM");
    },
  },
  {
    name: "two-queues",
    title: "Two queues, with 8 and 2 attempts, each have a failing job",
    ideal: { succeeded: 0, dead: 2, starts: 10 },
    async play(run) {
      for (const [name, attempts] of Object.entries({ payments: 8, mails: 2 })) {
        const queue = await run.open(name, { attempts });
        queue.startWorker({ concurrency: 1 });
        await queue.add({ id: attempts, waitMs: 500, end: "throw" });
      }
    },
  },
  {
    name: "deployment",
    title: "Three workers are replaced during 200 jobs of 1 s",
    ideal: eachOnce(200),
    async play(run) {
      const queue = await run.open("invoices", { attempts: 1 });
      await addAll(queue, 200, { waitMs: 1_000 });
      const stops = idsUpTo(3).map(() => queue.startWorker({ concurrency: 5 }));
      for (const [index, stop] of stops.entries()) {
        await run.untilStarts(40 * (index + 1));
        queue.startWorker({ concurrency: 5 });
        await stop();
      }
    },
  },
  {
    name: "duplicates",
    title: "Two clients add the same 100 ids, before and after the jobs run",
    ideal: eachOnce(100),
    async play(run) {
      const queues = [await run.open("webhooks"), await run.open("webhooks")] as const;
      const addEvents = (queue: OpenQueue) =>
        Promise.all(idsUpTo(100).map((id) => queue.add({ id }, { id: `event-${id}` })));
      await Promise.all(queues.map(addEvents));
      queues[0].startWorker({ concurrency: 10 });
      await run.untilStarts(100);
      await Promise.all(queues.map(addEvents));
    },
  },
  {
    name: "cron",
    title: "Three instances register one cron job, twice, for 6 ticks",
    ideal: { succeeded: 1, dead: 0, starts: 6 },
    async play(run) {
      const queues = await Promise.all(idsUpTo(3).map(() => run.open("digests")));
      for (const queue of queues) queue.startWorker({ concurrency: 1 });
      // Registering and stopping just after a tick makes the number of ticks certain.
      const passTicks = (count: number) => sleep(count * 5_000 + 1_000 - (Date.now() % 5_000));
      await passTicks(1);
      for (let round = 0; round < 2; round++) {
        await Promise.all(queues.map((queue) => queue.repeat({ id: 0 }, "*/5 * * * * *")));
        await passTicks(3);
      }
      await queues[0]?.stopRepeating();
    },
  },
];

function eachOnce(jobs: number): Outcome {
  return { succeeded: jobs, dead: 0, starts: jobs };
}

function idsUpTo(length: number): number[] {
  return Array.from({ length }, (_, index) => index + 1);
}

async function addAll(queue: OpenQueue, count: number, work: Omit<Work, "id">): Promise<void> {
  for (const id of idsUpTo(count)) await queue.add({ id, ...work });
}
