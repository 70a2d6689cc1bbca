import { nodeNames } from "./faults/victims.ts";
import type { LiveView } from "./support/live-view.ts";
import { runUnderLoad } from "./load-run.ts";
import type { Kill, Nemesis } from "./nemesis.ts";
import type { ChaosOptions } from "./options.ts";
import { type ChaosReport, reportOf } from "./report.ts";

/** Kills nodes under load, one at a time. Throws if the cluster does not start. */
export function runChaos(options: ChaosOptions, view: LiveView): Promise<ChaosReport> {
  const kills: Kill[] = [];
  return runUnderLoad(
    {
      options,
      partitions: 6,
      injectFaults: ({ nemesis }) => runKills({ nemesis, options, kills, view }),
      report: (outcome, verdict) => reportOf({ ...outcome, options, kills }, verdict),
    },
    view,
  );
}

interface KillRun {
  readonly nemesis: Nemesis;
  readonly options: ChaosOptions;
  /** Each kill is appended once the cluster has recovered from it. */
  readonly kills: Kill[];
  readonly view: LiveView;
}

/** Kills and restarts one node at a time, until `kills` has the requested number. */
export async function runKills({ nemesis, options, kills, view }: KillRun): Promise<void> {
  await nemesis.heal(); // Every replica must be in sync before the first kill too.
  while (kills.length < options.kills) {
    view.show(() => [`      kill ${kills.length + 1} of ${options.kills} ...`]);
    const kill = await nemesis.killAndRecover(options.target);
    kills.push(kill);
    view.log(describeKill(kills.length, kill));
  }
}

function describeKill(count: number, { nodeIds, affected, failoverMs, rejoinMs }: Kill): string {
  const [failover, rejoin] = [failoverMs, rejoinMs].map((ms) => `${Math.round(ms)} ms`);
  const which = affected.length === 1 ? "partition" : "partitions";
  return (
    `${String(count).padStart(4)}. kill -9 ${nodeNames(nodeIds)}: ` +
    `writes resumed on ${which} ${affected.join(",")} after ${failover}, ` +
    `all replicas were in sync ${rejoin} after the restart`
  );
}
