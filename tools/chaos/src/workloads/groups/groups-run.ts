import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { LiveView } from "../../support/live-view.ts";
import { runUnderLoad, type RunContext } from "../../load-run.ts";
import type { GroupsOptions } from "../../options.ts";
import { loadReportOf } from "../../runner/report-text.ts";
import { errorMessageOf } from "../../support/errors.ts";
import { emptyHistory, type GroupHistory } from "./events.ts";
import { Group } from "./group.ts";
import { GroupNemesis, type GroupNemesisParts } from "./group-nemesis.ts";
import { type GroupsReport, groupsReportOf } from "./groups-report.ts";
import { checkInstalled } from "./members/catalogue.ts";
import { consumerProtocolTimes } from "./members/options.ts";

const partitions = 12;

/** The server settings that a run with a consumer group needs. */
export const groupSettings = {
  "group.consumer.session.timeout.ms": String(consumerProtocolTimes.sessionTimeoutMs),
  "group.consumer.heartbeat.interval.ms": String(consumerProtocolTimes.heartbeatIntervalMs),
  // The coordinator must move only when a step moves it on purpose.
  "auto.leader.rebalance.enable": "false",
  "log.cleaner.enable": "false", // The checkers need every commit.
};

/**
 * Runs a consumer group under load while injecting faults into its members, its coordinator and
 * other brokers. Each lineup of clients gets an equal portion of the time. Throws if the cluster
 * does not start.
 */
export function runGroups(options: GroupsOptions, view: LiveView): Promise<GroupsReport> {
  checkInstalled(options.lineups.flat());
  let history = emptyHistory;
  const injectFaults = async (context: RunContext): Promise<void> => {
    const { client, credentials, cluster, topic, directory } = context;
    const { bootstrap } = cluster;
    const groupOptions = { bootstrap, credentials, topic, partitions, group: "chaos" };
    await using group = new Group(client, groupOptions);
    const abortError = await errorMessageOf(() => runLineups({ ...context, group, view }, options));
    // The history of an aborted run is checked too, because it may explain the failure.
    const readError = await errorMessageOf(async () => {
      history = await group.history();
      await saveGroupHistory(history, directory);
    });
    const reason = abortError ?? readError;
    if (reason !== null) throw new Error(reason);
  };
  return runUnderLoad(
    {
      options,
      partitions,
      settings: groupSettings,
      injectFaults,
      report: (outcome, verdict) => groupsReportOf(loadReportOf(outcome, verdict), history),
    },
    view,
  );
}

async function runLineups(
  parts: Omit<GroupNemesisParts, "lineup">,
  { lineups, minutes }: GroupsOptions,
): Promise<void> {
  for (const lineup of lineups) {
    const nemesis = new GroupNemesis({ ...parts, lineup });
    await nemesis.takeOver();
    const endMs = performance.now() + (minutes * 60_000) / lineups.length;
    for (const fault of nemesis.faults()) {
      await fault();
      if (performance.now() >= endMs) break;
    }
  }
  await parts.load.stop();
  await parts.group.finish();
}

/** Writes the history to `group.jsonl` in the run's directory. */
export function saveGroupHistory(history: GroupHistory, directory: string): Promise<void> {
  return pipeline(linesOf(history), createWriteStream(join(directory, "group.jsonl")));
}

/** Yields the steps, member events and stored commits as JSON lines in time order. */
function* linesOf({ steps, events, commits }: GroupHistory): Generator<string> {
  const all = [
    ...steps.map((step) => ({ ...step, atMs: step.fromMs })),
    ...events,
    ...commits.map((commit) => ({ kind: "stored", ...commit })),
  ];
  for (const each of all.sort((a, b) => a.atMs - b.atMs)) yield `${JSON.stringify(each)}\n`;
}
