import assert from "node:assert/strict";
import { type Client, string } from "@sordini/client";
import { replicated } from "../cluster/cluster-view.ts";
import type { UpgradeContext } from "./context.ts";

const paused = { name: "chaos-paused", value: string } as const;
const ticks = { name: "chaos-ticks", value: string } as const;

/**
 * Stores state with the new version, so that the rollback meets it: a paused queue, a queue
 * that only reads its topic, and a repeating job. Extend it when a feature stores something new.
 */
export class NewFeatures implements AsyncDisposable {
  readonly #context: UpgradeContext;
  readonly #oldClient: Client;
  readonly #handled: string[] = [];
  /** The number of ticks that have run, or null before the repeating job exists. */
  #ticks: number | null = null;

  constructor(context: UpgradeContext) {
    this.#context = context;
    this.#oldClient = new context.old.sdk.Client(context.cluster.clientOptions);
  }

  async afterUpgrade(): Promise<void> {
    const { client } = this.#context;
    await client.admin().createTopics([replicated(paused.name), replicated(ticks.name)]);
    const queue = client.queue(paused);
    await queue.pause();
    await queue.add({ value: "before the rollback" });
    const resource = { type: "group", name: queue.group } as const;
    const key = "sordini.share.queue.topics";
    const value = `reader:${ticks.name}`;
    await client.admin().alterConfigs([{ resource, key, value, items: "append" }]);
    await client.queue(ticks).repeat({ value: "tick" }, { id: "tick", cron: "* * * * * *" });
    this.#ticks = 0;
    const ticking = this.#oldClient.queue(ticks).run(() => {
      this.#ticks = (this.#ticks ?? 0) + 1;
    });
    this.#context.watch("The repeating job's worker", ticking);
    await this.untilProgress();
  }

  /** The old version must be able to describe and join the paused queue. */
  async afterRollback(): Promise<void> {
    const admin = this.#oldClient.admin();
    const queue = this.#oldClient.queue(paused);
    await admin.describeConfigs([{ type: "group", name: queue.group }]);
    const working = queue.run(({ value }) => void this.#handled.push(value));
    this.#context.watch("The paused queue's worker", working);
    await this.#context.until("a worker has joined the paused queue", async () => {
      const { queues } = await admin.listQueues();
      return queues.some(({ group, workers }) => group === queue.group && workers.length > 0);
    });
  }

  async afterSecondUpgrade(): Promise<void> {
    await this.#context.client.queue(paused).add({ value: "after the rollback" });
  }

  async untilProgress(): Promise<void> {
    const before = this.#ticks;
    if (before === null) return;
    await this.#context.until("the repeating job runs again", () => this.#ticks !== before);
  }

  /** Checks that the pause has outlasted the rollback, and that no tick was appended twice. */
  async finish(): Promise<void> {
    const { client } = this.#context;
    const handled = this.#handled;
    assert.equal(handled.length, 0, "The rollback has ended a queue's pause");
    await client.queue(paused).resume();
    await this.#context.until("the resumed queue has run its jobs", () => handled.length >= 2);
    assert.deepEqual(handled.toSorted(), ["after the rollback", "before the rollback"]);

    assert.ok(await client.queue(ticks).cancel("tick"), "The repeating job is gone");
    await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
    let lastMs = 0;
    for await (const { headers } of consumer.subscribe(ticks)) {
      const bytes = new Map(headers).get("sordini.job.tick.ms");
      const tickMs = Number(Buffer.from(bytes ?? []).toString());
      assert.ok(tickMs > lastMs, `The tick of ${tickMs} follows that of ${lastMs}`);
      lastMs = tickMs;
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#oldClient.close();
  }
}
