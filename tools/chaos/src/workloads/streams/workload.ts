import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Chance } from "@sordini/toolkit/chance";
import { replicated } from "../../cluster/cluster-view.ts";
import { InstanceProcess } from "../../cluster/instance-process.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../../runner/workload.ts";
import { errorMessageOf } from "../../support/errors.ts";
import { AppFaults } from "../app-faults.ts";
import { AppView, shortSessions } from "../app-view.ts";
import { compare, type Result } from "../comparison.ts";
import { Instances } from "../instances.ts";
import { accounts, Ledger, outputNames, rateOf, updatesIn } from "./ledger.ts";
import { PacedProducer } from "./paced-producer.ts";
import { loyalty, pairs, payments, rates, sales, totals } from "./topology.ts";

const instanceCount = 3;
const partitions = 6;
const inputs = [payments.name, `${loyalty.name}-by-account-repartition`];
const quietMs = 35_000;
const violationsShownMax = 20;
const applyWait = { attempts: 5, pauseMs: 200 } as const;

/** A Streams app on three instances, whose results are compared with a direct computation. */
export class StreamsWorkload implements Workload {
  readonly setup = { settings: shortSessions, partitions: 3, plainRecordsPerSecond: 100 };
  readonly #instances = new Instances((number, stateDir) => this.#spawn(number, stateDir));
  #context!: WorkloadContext;
  #app!: AppView;
  #chance!: Chance;
  #ledger!: Ledger;
  /** Resolves to the producer's error, or to null once the ledger has ended. */
  #sending!: Promise<string | null>;
  /** What the queries through each instance found wrong. */
  #stateViolations: readonly string[][] = [];

  readonly faults = new AppFaults(this.#instances, {
    app: () => this.#app,
    untilProgress: () => this.untilProgress(),
  }).kinds;

  async start(context: WorkloadContext): Promise<void> {
    const { client, cluster, options } = context;
    this.#context = context;
    this.#chance = new Chance(options.seed);
    this.#ledger = new Ledger(new Chance(options.seed));
    this.#app = new AppView(client, loyalty.name, () => this.#instances.all);
    // The event times are close to 0, so any time limit would delete the output.
    const config = { "retention.ms": "-1" };
    const names = [payments, rates, totals, sales, pairs].map(({ name }) => name);
    await client.admin().createTopics(names.map((name) => replicated(name, partitions, config)));
    const producer = client.producer();
    const rateRecords = accounts.map((key) => ({ key, value: rateOf(key) }));
    await producer.sendMany(rates, rateRecords);
    const paced = new PacedProducer(producer, payments, options.recordsPerSecond);
    this.#sending = errorMessageOf(() => paced.sendAll(this.#ledger.payments()));
    for (let number = 1; number <= instanceCount; number++) {
      this.#instances.start(join(cluster.directory, `state-${number}`));
    }
    await this.#app.untilBalanced();
    await this.untilProgress();
  }

  untilProgress(): Promise<void> {
    return this.#app.untilProgress(inputs);
  }

  async finish(): Promise<void> {
    const [app, ledger] = [this.#app, this.#ledger];
    ledger.end();
    const sendError = await this.#sending;
    if (sendError !== null) throw new Error(`A payment could not be sent: ${sendError}`);
    this.#context.view.log(`Waiting for the results of ${ledger.records.length} payments`);
    await app.untilBalanced();
    await app.untilProcessed(payments.name);
    await app.untilWritten(totals.name, { count: ledger.records.length, quietMs });
    await app.untilWritten(sales.name, { count: ledger.closedWindows().size, quietMs });
    const state = ledger.state();
    const { running } = this.#instances;
    this.#stateViolations = await Promise.all(running.map((each) => checkState(each, state)));
    await this.#instances.stop();
  }

  async verdict(): Promise<WorkloadVerdict> {
    const [app, ledger] = [this.#app, this.#ledger];
    const updates = [...updatesIn(await app.read(totals))];
    const windows = (await app.read(sales)).map(
      ({ key, value }): Result => [outputNames.window(key, value?.startMs), value?.ids],
    );
    const joined = (await app.read(pairs)).map(
      ({ key, value }): Result => [outputNames.pair(value), key],
    );
    const found = [
      compare(updates, ledger.updates()).violations,
      compare(windows, ledger.closedWindows()).violations,
      compare(joined, ledger.pairs()).violations,
      ...this.#stateViolations,
    ];
    const figures = { payments: ledger.records.length, wrong: found.flat().length };
    const instances = this.#stateViolations.length;
    return {
      figures,
      rows: [
        ["payments", String(figures.payments)],
        ["output", `${updates.length} updates, ${windows.length} windows, ${joined.length} pairs`],
        ["state", `${ledger.state().size} entries, queried through ${instances} instances`],
        ["wrong", String(figures.wrong)],
      ],
      violations: found.flatMap((each) => each.slice(0, violationsShownMax)),
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#ledger?.end();
    return this.#instances[Symbol.asyncDispose]();
  }

  #spawn(number: number, stateDir: string): InstanceProcess {
    const { bootstrap, directory } = this.#context.cluster;
    const isStandby = this.#chance.isHit(0.5);
    const name = `instance-${number}${isStandby ? "-standby" : ""}`;
    return new InstanceProcess({
      name,
      program: new URL("./instance.ts", import.meta.url),
      bootstrap,
      stateDir,
      logFile: join(directory, `${name}.log`),
      environment: { STANDBY: String(isStandby) },
    });
  }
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
