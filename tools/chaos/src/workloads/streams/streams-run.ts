import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import type { LiveView } from "../../support/live-view.ts";
import { type RunContext, runUnderLoad } from "../../load-run.ts";
import type { KillRoundsOptions } from "../../options.ts";
import { describeRun, type LoadReport, loadReportOf } from "../../runner/report-text.ts";
import { streamsSettings } from "../app-view.ts";
import { compare, type Result } from "../comparison.ts";
import type { InstanceProcess } from "../../cluster/instance-process.ts";
import { accounts, Ledger, outputNames, rateOf, updatesIn } from "./ledger.ts";
import { PacedProducer } from "./paced-producer.ts";
import { type FaultCounts, StreamsNemesis } from "./streams-nemesis.ts";
import { pairs, payments, rates, sales, totals } from "./topology.ts";

/** The results of the app. The other fields of the report describe the plain load beside it. */
export interface StreamsVerdict {
  readonly payments: number;
  /** How many records of each output, and how many entries of the state, were expected. */
  readonly updates: number;
  readonly windows: number;
  readonly pairs: number;
  readonly entries: number;
  /** The number of results that were missing, extra, repeated or different. */
  readonly wrong: number;
  readonly violations: readonly string[];
}

export interface StreamsReport extends LoadReport {
  readonly faults: Readonly<FaultCounts>;
  /** Null if the run ended early. */
  readonly streams: Omit<StreamsVerdict, "violations"> | null;
}

const partitions = 6;
/** The plain load only shows when the cluster has recovered from a kill. */
const plainRecordsPerSecond = 100;
const quietMs = 35_000;
const violationsShownMax = 20;
const applyWait = { attempts: 5, pauseMs: 200 } as const;

/**
 * Runs a streams app on three instances under continuous input, injects faults, and compares all
 * committed output and the final state with a direct computation. Throws if the cluster does not
 * start.
 */
export function runStreams(options: KillRoundsOptions, view: LiveView): Promise<StreamsReport> {
  const faults = { instanceKills: 0, wipes: 0, brokerKills: 0, zombies: 0, restarts: 0 };
  let verdict: StreamsVerdict | null = null;
  const injectFaults = async (context: RunContext): Promise<void> => {
    await createTopics(context.client);
    await using nemesis = new StreamsNemesis(context, view, faults);
    const ledger = new Ledger(new Chance(options.seed));
    await using producer = context.client.producer();
    await Promise.all([
      new PacedProducer(producer, payments, options.recordsPerSecond).sendAll(ledger.payments()),
      nemesis.run(options.kills).finally(() => ledger.end()),
    ]);
    view.log(
      `Comparing the results of ${ledger.records.length} payments with a direct computation`,
    );
    verdict = await check(nemesis, ledger);
  };
  return runUnderLoad(
    {
      options: { ...options, recordsPerSecond: plainRecordsPerSecond },
      partitions: 3,
      settings: streamsSettings,
      injectFaults,
      report(outcome, history) {
        const load = loadReportOf(outcome, history);
        if (verdict === null) return { ...load, faults, streams: null };
        const { violations, ...streams } = verdict;
        return { ...load, faults, streams, violations: [...load.violations, ...violations] };
      },
    },
    view,
  );
}

export function describeStreamsReport(report: StreamsReport): string {
  const { instanceKills, wipes, brokerKills, zombies, restarts } = report.faults;
  const faults = [
    ["kills", `${instanceKills} of instances (${wipes} wiped), ${brokerKills} of brokers`],
    ["other faults", `${zombies} zombies, ${restarts} graceful restarts`],
  ] as const;
  const { streams } = report;
  if (streams === null) return describeRun(report, faults);
  return describeRun(report, [
    ...faults,
    ["payments", String(streams.payments)],
    ["output", `${streams.updates} updates, ${streams.windows} windows, ${streams.pairs} pairs`],
    ["state", `${streams.entries} entries, queried through each instance`],
    ["wrong", String(streams.wrong)],
  ]);
}

async function createTopics(client: Client): Promise<void> {
  // The event times are close to 0, so any time limit would delete the output.
  const config = { "min.insync.replicas": "2", "retention.ms": "-1" };
  const topics = [payments, rates, totals, sales, pairs];
  const shape = { partitions, replicationFactor: 3, config };
  await client.admin().createTopics(topics.map(({ name }) => ({ name, ...shape })));
  await using producer = client.producer();
  await producer.sendMany(
    rates,
    accounts.map((key) => ({ key, value: rateOf(key) })),
  );
}

async function check(nemesis: StreamsNemesis, ledger: Ledger): Promise<StreamsVerdict> {
  const { app } = nemesis;
  const expected = {
    updates: ledger.updates(),
    windows: ledger.closedWindows(),
    pairs: ledger.pairs(),
    state: ledger.state(),
  };
  await app.untilBalanced();
  await app.untilProcessed(payments.name);
  await app.untilWritten(totals.name, { count: expected.updates.size, quietMs });
  await app.untilWritten(sales.name, { count: expected.windows.size, quietMs });
  const states = await Promise.all(nemesis.running.map((each) => checkState(each, expected.state)));
  await Promise.all(nemesis.running.map((each) => each.stop()));

  const windows = (await app.read(sales)).map(
    ({ key, value }): Result => [outputNames.window(key, value?.startMs), value?.ids],
  );
  const joined = (await app.read(pairs)).map(
    ({ key, value }): Result => [outputNames.pair(value), key],
  );
  const violations = [
    compare(updatesIn(await app.read(totals)), expected.updates).violations,
    compare(windows, expected.windows).violations,
    compare(joined, expected.pairs).violations,
    ...states,
  ];
  return {
    payments: ledger.records.length,
    updates: expected.updates.size,
    windows: expected.windows.size,
    pairs: expected.pairs.size,
    entries: expected.state.size,
    wrong: violations.flat().length,
    violations: violations.flatMap((each) => each.slice(0, violationsShownMax)),
  };
}

/** An instance applies a commit to its stores just after the output appears, so this retries. */
async function checkState(
  instance: InstanceProcess,
  expected: ReadonlyMap<string, unknown>,
): Promise<string[]> {
  for (let attempt = 1; ; attempt++) {
    const { violations } = compare((await instance.request("state")) as Result[], expected);
    if (violations.length === 0 || attempt === applyWait.attempts) {
      return violations.map((text) => `${text} (queried through ${instance.name})`);
    }
    await sleep(applyWait.pauseMs);
  }
}
