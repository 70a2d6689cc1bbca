import { randomInt } from "node:crypto";
import { untilWithRetries } from "@sordini/toolkit/until";
import { JobLoad } from "../../workloads/queues/job-load.ts";
import { deadTopic, group, type JobEvent, jobsTopic, work } from "../../workloads/queues/jobs.ts";
import { checkJobs } from "../../workloads/queues/verdict.ts";
import { type Context, resultMsMax } from "./context.ts";

const idsPerRound = 1_000;
const chance = {
  between: (min: number, max: number) => randomInt(min, max + 1),
  isHit: (probability: number) => Math.random() < probability,
  pick: <Item>(items: readonly Item[]) => items[randomInt(items.length)] as Item,
};

/** Runs the jobs of the queues workload in rounds, each of which is checked and then forgotten. */
export async function runQueue({ client, log }: Context): Promise<void> {
  const seen = { events: [] as JobEvent[], appendedIds: [] as number[], deadIds: [] as number[] };
  await using queue = client.queue(jobsTopic, { group });
  void log.attempt("The worker", () =>
    work(queue, (id, what) => seen.events.push({ id, what, worker: "", atMs: Date.now() })),
  );
  await using consumer = client.consumer({ from: "earliest", isolation: "read_committed" });
  void log.attempt("Reading the queue's topics", async () => {
    for await (const { topic, value } of consumer.subscribe([jobsTopic, deadTopic])) {
      (topic === deadTopic.name ? seen.deadIds : seen.appendedIds).push(value?.id ?? -1);
    }
  });
  await log.every(45_000, "A round of jobs", async (round) => {
    const firstId = round * idsPerRound;
    const load = new JobLoad(queue, chance, { firstId, deduplicateMs: 150_000 });
    await load.run(20, AbortSignal.timeout(1_000));
    const { added, failures } = load;
    const check = () =>
      checkJobs({ ...seen, added, killsBeganMs: Infinity, killedAtMs: new Map() });
    const isRead = () => added.every((job) => job.isCancelled || seen.appendedIds.includes(job.id));
    const wait = { what: "all jobs have finished", maxMs: resultMsMax };
    await log.attempt("The queue", () =>
      untilWithRetries(wait, async () => isRead() && check().lost === 0),
    );
    const { violations, repeats, done, cancelled, dead } = check();
    const ids = [...seen.events.map(({ id }) => id), ...seen.appendedIds, ...seen.deadIds];
    const earlier = ids.filter((id) => id < firstId);
    for (const text of [...failures, ...violations]) log.violation(`In the queue, ${text}`);
    if (repeats > 0) log.violation(`${repeats} jobs have finished twice`);
    if (earlier.length > 0)
      log.violation(`Jobs of earlier rounds have returned: ${earlier.join()}`);
    for (const list of Object.values(seen)) list.length = 0;
    log.count("finished jobs", done);
    log.count("cancelled jobs", cancelled);
    log.count("dead letters", dead);
  });
}
