import { join } from "node:path";
import { json, string } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { replicated } from "../../cluster/cluster-view.ts";
import { InstanceProcess } from "../../cluster/instance-process.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../../runner/workload.ts";
import { AppFaults } from "../app-faults.ts";
import { AppView, shortSessions } from "../app-view.ts";
import { Instances } from "../instances.ts";
import { Bank, payoutMs } from "./bank.ts";
import { accounts, Callers } from "./callers.ts";
import type { EventValue, WalletEvent } from "./history.ts";
import { checkCounts, checkWallet, countsOf, hasEnded } from "./verdict.ts";

const example = "../../../../../examples/wallet/src/service.ts";
const commands = "wallet-commands";
const events = { name: "wallet-events", key: string, value: json<EventValue>() } as const;
const instanceCount = 3;
const partitions = 6;
const violationsShownMax = 20;

/** Runs examples/wallet on three instances, between its callers and an unreliable bank. */
export class WalletWorkload implements Workload {
  readonly setup = { settings: shortSessions, partitions: 3, plainRecordsPerSecond: 100 };
  readonly #instances = new Instances((number, stateDir) => this.#spawn(number, stateDir));
  readonly #urls = new Map<InstanceProcess, string>();
  #context!: WorkloadContext;
  #app!: AppView;
  #bank!: Bank;
  #bankUrl = "";
  #callers!: Callers;
  #sending!: Promise<void>;

  readonly faults = new AppFaults(this.#instances, {
    app: () => this.#app,
    untilProgress: () => this.untilProgress(),
  }).kinds;

  async start(context: WorkloadContext): Promise<void> {
    const { client, cluster, options } = context;
    this.#context = context;
    this.#app = new AppView(client, "wallet", () => this.#instances.all);
    this.#bank = new Bank(new Chance(options.seed));
    this.#callers = new Callers(new Chance(options.seed + 1), () => this.#listening());
    this.#bankUrl = await this.#bank.listen();
    // As in the guide, no record expires, not even when a broker's clock is wrong.
    const config = { "retention.ms": "-1" };
    const names = [commands, events.name, "wallet-bank-calls"];
    await client.admin().createTopics(names.map((name) => replicated(name, partitions, config)));
    for (let number = 1; number <= instanceCount; number++) {
      this.#instances.start(join(cluster.directory, `state-${number}`));
    }
    await this.#app.untilBalanced();
    this.#sending = this.#callers.run(options.recordsPerSecond);
    await this.untilProgress();
  }

  async untilProgress(): Promise<void> {
    await this.#app.untilProgress([commands]);
    const before = this.#callers.answered;
    await this.#app.until("a caller gets an answer", async () => this.#callers.answered > before);
  }

  async finish(): Promise<void> {
    const [app, bank, callers] = [this.#app, this.#bank, this.#callers];
    callers.finish();
    await this.#sending;
    bank.heal();
    this.#context.view.log(`Waiting for the outcomes of ${callers.calls.length} commands`);
    const untilAnswered = () => app.until("every command is answered", async () => callers.isIdle);
    await untilAnswered();
    await app.until("every payout has ended", async () => {
      const last = new Map((await this.#events()).map(({ value }) => [value.id, value]));
      return last.values().every((value) => value.payout === undefined || hasEnded(value));
    });
    // The answers to these deposits show the final state of each account.
    for (const account of accounts) callers.send({ account, type: "deposit", cents: 1 });
    await untilAnswered();
    await this.#instances.stop();
    await app.until("the bank has decided its late calls", async () => bank.isIdle);
  }

  async verdict(): Promise<WorkloadVerdict> {
    await this.#callers.close();
    await this.#app.untilStable(events.name);
    const { calls } = this.#callers;
    const history = { calls, events: await this.#events(), bank: this.#bank.ledger };
    const counts = countsOf(history);
    const found = checkWallet(history);
    const { commands, refusals, repeats, timeouts, refunds, overtaken, tooLate } = counts;
    const wrong = found.flat().length;
    return {
      figures: { ...counts, wrong },
      rows: [
        ["commands", `${commands}, of which ${refusals} were refused and ${repeats} repeated`],
        [
          "payouts",
          `${history.bank.size}, of which ${timeouts} timed out and ${refunds} were refunded`,
        ],
        ["cancels", `${overtaken} overtook their payment, and ${tooLate} came after it`],
        ["wrong", String(wrong)],
      ],
      violations: [
        ...found.flatMap((each) => each.slice(0, violationsShownMax)),
        ...checkCounts(counts),
      ],
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#callers?.close(), this.#instances[Symbol.asyncDispose]()]);
    await this.#bank?.[Symbol.asyncDispose]();
  }

  /** Returns the events that are committed by now. */
  async #events(): Promise<WalletEvent[]> {
    await using consumer = this.#context.client.consumer({ from: "earliest", stopAtEnd: true });
    const all: WalletEvent[] = [];
    for await (const { key, value, headers, partition, offset } of consumer.subscribe(events)) {
      if (key === null || value === null) throw new Error(`Event ${offset} lacks a key or value`);
      const isAnswer = headers.get("sordini.request.id") !== undefined;
      all.push({ account: key, value, isAnswer, partition, offset });
    }
    return all;
  }

  /** Returns the URLs that the running instances have printed. */
  #listening(): string[] {
    return this.#instances.running.flatMap((instance) => {
      const url = this.#urls.get(instance) ?? /Listening on (\S+)\n/.exec(instance.output())?.[1];
      if (url !== undefined) this.#urls.set(instance, url);
      return url ?? [];
    });
  }

  #spawn(number: number, stateDir: string): InstanceProcess {
    const { bootstrap, directory } = this.#context.cluster;
    const name = `instance-${number}`;
    return new InstanceProcess({
      name,
      program: new URL(example, import.meta.url),
      bootstrap,
      stateDir,
      logFile: join(directory, `${name}.log`),
      environment: { PORT: "0", BANK: this.#bankUrl, PAYOUT_MS: String(payoutMs) },
    });
  }
}
