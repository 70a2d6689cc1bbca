import { json, type Client } from "@sordini/client";
import { LiveMemory } from "../../measuring/probes.ts";
import { memoryMbOf } from "../../measuring/processes.ts";
import type { Figures } from "../../measuring/row.ts";
import { percentileOf } from "../../measuring/statistics.ts";
import { startSordini } from "../../systems/clusters.ts";
import { payload, untilCount } from "./throughput.ts";

const topic = { name: "scheduled", value: json<{ text: string; dueMs?: number }>() };
const jobsPerAdd = 10_000;
const dayMs = 86_400_000;
/** The time for adding the jobs that become due, and for starting the worker. */
const leadMs = 5_000;

/** Schedules a million jobs for tomorrow, and then delivers 1,000 more in each of 20 seconds. */
export async function measureScheduled(scale: number): Promise<Figures> {
  const memory = new LiveMemory();
  await using cluster = await startSordini({ ...memory.options, brokers: 1 });
  const { client, nodes } = cluster;
  await client.admin().createTopics([{ name: topic.name, partitions: 1, replicationFactor: 1 }]);
  await using queue = client.queue(topic, { group: topic.name });
  const batch = Array.from({ length: jobsPerAdd }, () => ({ value: payload }));
  let jobs = 0;
  for (; jobs < 1e6 * scale; jobs += jobsPerAdd) await queue.addMany(batch, { delayMs: dayMs });
  const latenessMs = await measureLateness(client, Math.ceil(20_000 * Math.min(1, scale)));
  const { scheduled } = await queue.counts();
  if (scheduled < jobs) throw new Error(`Only ${scheduled} of ${jobs} jobs are still scheduled`);
  return {
    residentMb: memoryMbOf(nodes[0].pid(), "VmRSS"),
    liveMb: await memory.mbOf(nodes[0].pid()),
    latenessMs: percentileOf(latenessMs, 0.99),
  };
}

/** The due times are random, so that the broker cannot read the jobs in the order of its log. */
async function measureLateness(client: Client, count: number): Promise<readonly number[]> {
  await using queue = client.queue(topic, { group: topic.name });
  const latenessMs: number[] = [];
  const startMs = Date.now() + leadMs;
  const added = Array.from({ length: count }, () => {
    const dueMs = startMs + Math.floor(Math.random() * count);
    return queue.add({ value: { ...payload, dueMs } }, { at: new Date(dueMs) });
  });
  const running = queue.run(
    ({ value }) => void latenessMs.push(Date.now() - (value?.dueMs ?? Infinity)),
    { concurrency: 100 },
  );
  const delivered = untilCount(() => latenessMs.length, count);
  await Promise.race([running, Promise.all([...added, delivered])]);
  const early = latenessMs.filter((ms) => ms < 0).length;
  if (early > 0) throw new Error(`${early} jobs started before their time`);
  return latenessMs;
}
