// The scenario in which one workload runs under a schedule of faults.

import { setTimeout as sleep } from "node:timers/promises";
import { faultKind } from "../faults/catalogue.ts";
import { killOf } from "../faults/kill.ts";
import type { LiveView } from "../support/live-view.ts";
import { describeEpisode, EpisodeRunner } from "./episodes.ts";
import type { KillOptions, TimedOptions } from "./options.ts";
import type { RunReport } from "./report.ts";
import { type RunContext, runScenario } from "./run.ts";
import { type Episode, oneAtATime, schedule } from "./schedule.ts";
import type { Workload } from "./workload.ts";

const settings = {
  // This is short enough that the longest faults shrink the ISR. It is longer than the recovery
  // deadline, so that an ISR shrink cannot hide a follower that failed to recover.
  "replica.lag.time.max.ms": "12000",
  // A retention check must fall within each clock fault.
  "log.retention.check.interval.ms": "1000",
  // A controller whose disk was emptied must regain its vote before the next fault.
  "controller.quorum.auto.join.enable": "true",
};
const inSyncMsMax = 60_000;
/** The wait before a calm phase, because the effects of a fault may outlast its healing. */
const settleMs = 1000;
/** How often a run without faults checks the progress of its workload. */
const checkMs = 2000;

/** Runs a workload under faults. Throws UsageError if this machine supports none of them. */
export function runChaos(
  options: TimedOptions | KillOptions,
  view: LiveView,
  workload: Workload,
): Promise<RunReport> {
  const faults =
    "kills" in options
      ? [killOf(options.target)]
      : options.faults.map((name) => faultKind(name, workload.faults));
  return runScenario(
    {
      ...workload.setup,
      options,
      faults,
      settings: { ...settings, ...workload.setup?.settings },
      workloads: [workload],
      drive: (context) => drive(context, options, workload),
    },
    view,
  );
}

async function drive(context: RunContext, options: TimedOptions | KillOptions, workload: Workload) {
  const { environment, clusterView, clock } = context;
  const { kinds } = environment;
  const { seed } = options;
  const durationMs = "kills" in options ? Infinity : options.minutes * 60_000;
  await clusterView.untilAllInSync(inSyncMsMax);
  if (kinds.length === 0) return calm(context, () => observe(context, workload, durationMs));
  if (workload.firstFault !== undefined) {
    await runEpisode(context, workload, oneAtATime(seed, [workload.firstFault]).next().value);
  }
  const endMs = clock.now() + durationMs;
  const planned =
    "kills" in options ? oneAtATime(seed, kinds).take(options.kills) : schedule(seed, kinds);
  for (const episode of planned) {
    await calm(context, () => sleep(episode.calmMs));
    await runEpisode(context, workload, episode);
    if (clock.now() >= endMs) return;
  }
}

async function runEpisode(context: RunContext, workload: Workload, episode: Episode) {
  const { clock, episodes, view } = context;
  await workload.beforeFaults?.(episode.faults.map(({ kind }) => kind));
  const outcome = await new EpisodeRunner(context).run(episode);
  view.log(describeEpisode(episodes.push(outcome), outcome));
  const inSyncMs = clock.now();
  await workload.untilProgress();
  const progressMs = outcome.rejoinMs + clock.now() - inSyncMs;
  episodes.splice(-1, 1, { ...outcome, progressMs });
  view.log(`        the workload made progress ${Math.round(progressMs)} ms after the healing`);
}

/** Runs a calm phase, in which leaders should not change. Throws if the plain load stands still. */
async function calm({ environment, load, leaders }: RunContext, wait: () => Promise<void>) {
  await sleep(settleMs);
  await leaders.beginCalm();
  const before = load.acknowledged;
  await wait();
  leaders.endCalm();
  environment.checkAlive();
  if (load.acknowledged === before) throw new Error("No record was acknowledged in a calm phase");
}

async function observe(
  { clock }: RunContext,
  workload: Workload,
  durationMs: number,
): Promise<void> {
  const endMs = clock.now() + durationMs;
  do {
    await sleep(checkMs);
    await workload.beforeFaults?.([]);
    await workload.untilProgress();
  } while (clock.now() < endMs);
}
