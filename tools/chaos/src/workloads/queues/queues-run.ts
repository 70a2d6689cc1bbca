import { setTimeout as sleep } from "node:timers/promises";
import type { Client, JobCounts, Queue } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { LiveView } from "../../support/live-view.ts";
import { type RunContext, runUnderLoad } from "../../load-run.ts";
import type { KillRoundsOptions } from "../../options.ts";
import { describeRun, type LoadReport, loadReportOf } from "../../runner/report-text.ts";
import { AppView } from "../app-view.ts";
import { errorMessageOf } from "../../support/errors.ts";
import { JobLoad } from "./job-load.ts";
import { deadTopic, group, jobsTopic } from "./jobs.ts";
import { type KillCounts, QueuesNemesis } from "./queues-nemesis.ts";
import { checkJobs, type QueueVerdict } from "./verdict.ts";

/** The fields of `LoadReport` describe the plain load beside the queue. */
export interface QueuesReport extends LoadReport {
  readonly kills: Readonly<KillCounts>;
  /** Null if the run ended early. */
  readonly jobs: QueueVerdict | null;
}

/** The plain load only shows when the cluster has recovered from a kill. */
const plainRecordsPerSecond = 30;
const drainMsMax = 90_000;

/**
 * Runs a queue with three workers, kills workers and brokers, and checks what became of every job.
 * Throws if the cluster does not start.
 */
export function runQueues(options: KillRoundsOptions, view: LiveView): Promise<QueuesReport> {
  const kills = { workers: 0, brokers: 0 };
  let jobs: QueueVerdict | null = null;
  const injectFaults = async (context: RunContext): Promise<void> => {
    const { client } = context;
    const shape = { partitions: 3, replicationFactor: 3, config: { "min.insync.replicas": "2" } };
    await client.admin().createTopics([{ name: jobsTopic.name, ...shape }]);
    await using nemesis = new QueuesNemesis(context, kills);
    await using queue = client.queue(jobsTopic, { group });
    const load = new JobLoad(queue, new Chance(options.seed));
    const ended = new AbortController();
    // Even if the kills end early, the cluster is healed and the jobs are checked.
    const [, killError] = await Promise.all([
      load.run(options.recordsPerSecond, ended.signal),
      errorMessageOf(() => nemesis.run(options.kills, view)).finally(() => ended.abort()),
    ]);
    if (killError !== null) view.log(killError);
    await context.nemesis.heal();
    const { added, failures } = load;
    view.log(`Waiting for the last of ${added.length} jobs`);
    const drainError = await drain(queue, nemesis);
    await nemesis.stop();
    const deadIds = await readIds(client, deadTopic);
    const appendedIds = await readIds(client, jobsTopic);
    const { killedAtMs, killsBeganMs } = nemesis;
    jobs = checkJobs({
      added,
      appendedIds,
      deadIds,
      events: nemesis.events(),
      killedAtMs,
      killsBeganMs,
    });
    if (killError !== null) throw new Error(killError);
    if (drainError !== null) throw new Error(drainError);
    if (failures.length > 0) throw new Error(`${failures.length} calls failed: ${failures[0]}`);
  };
  return runUnderLoad(
    {
      options: { ...options, recordsPerSecond: plainRecordsPerSecond },
      partitions: 3,
      injectFaults,
      report(outcome, history) {
        const load = loadReportOf(outcome, history);
        const violations = [...load.violations, ...(jobs?.violations ?? [])];
        return { ...load, kills, jobs, violations };
      },
    },
    view,
  );
}

export function describeQueuesReport(report: QueuesReport): string {
  const { jobs, kills } = report;
  const killed = ["kills", `${kills.workers} of workers, ${kills.brokers} of brokers`] as const;
  if (jobs === null) return describeRun(report, [killed]);
  const { returnMs } = jobs;
  const times = `median ${returnMs[returnMs.length >> 1]} ms, slowest ${returnMs.at(-1)} ms`;
  return describeRun(report, [
    killed,
    ["jobs", `${jobs.added} added, ${jobs.done} done, ${jobs.cancelled} cancelled`],
    ["dead jobs", String(jobs.dead)],
    ["lost jobs", String(jobs.lost)],
    ["early jobs", String(jobs.early)],
    ["before kills", `${jobs.startsBeforeKills} starts around a rolling restart`],
    ["repeats", String(jobs.repeats)],
    ["returned jobs", returnMs.length === 0 ? "0" : `${returnMs.length}: ${times}`],
  ]);
}

/** Waits until the queue is empty. Resolves to null, or to the reason why it is not. */
export async function drain(
  queue: Pick<Queue, "counts">,
  nemesis: Pick<QueuesNemesis, "checkAlive">,
): Promise<string | null> {
  let counts: JobCounts | null = null;
  let emptyPolls = 0;
  const error = await errorMessageOf(() =>
    untilWithRetries({ what: "the queue is empty", maxMs: drainMsMax }, async () => {
      await sleep(500);
      nemesis.checkAlive();
      counts = await queue.counts();
      const { ready, active, retrying, scheduled } = counts;
      // The counts are not one snapshot, so a single poll can miss a job that changes its state.
      emptyPolls = ready + active + retrying + scheduled === 0 ? emptyPolls + 1 : 0;
      return emptyPolls === 3;
    }),
  );
  return error === null ? null : `${error}. The counts were ${JSON.stringify(counts)}`;
}

/** Returns the job id of each record in a topic. */
export async function readIds(client: Client, topic: typeof jobsTopic): Promise<number[]> {
  const records = await new AppView(client, group, () => []).read(topic);
  return records.flatMap(({ value }) => value?.id ?? []);
}
