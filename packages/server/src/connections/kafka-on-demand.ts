import type { Budget } from "@sordini/base";
import { setTimeout as sleep } from "node:timers/promises";
import type { BrokerApi } from "@sordini/broker";
import type { KafkaServer, KafkaServerOptions } from "@sordini/kafka-listener";
import { keepCompiled } from "../keep-compiled.ts";
import { systemClock, systemTimers } from "../ports/time.ts";
import { metadataLookMs, metadataWaitMsMax } from "./limits.ts";

type KafkaOptions = Omit<KafkaServerOptions, "budgets" | "clock" | "timers"> & {
  readonly budgets: Omit<KafkaServerOptions["budgets"], "atWork">;
};

/** All listeners of the process share it. It is created when the first one is loaded. */
let requestBudget: Budget<object> | undefined;

/**
 * Kafka's protocol on one listener, loaded with its first client: its schemas and handlers are a
 * quarter of our modules, and every node would start later for them (docs/non-obvious.md).
 */
export class KafkaOnDemand {
  readonly #options: KafkaOptions;
  #broker: BrokerApi | null = null;
  #server: Promise<KafkaServer> | null = null;

  constructor(options: KafkaOptions) {
    this.#options = options;
  }

  /** Connections are served from now on. */
  open(broker: BrokerApi): void {
    this.#broker = broker;
  }

  /** Null: also after a while it is not open, or no controller has told its broker anything. */
  async server(): Promise<KafkaServer | null> {
    for (let waitedMs = 0; waitedMs < metadataWaitMsMax; waitedMs += metadataLookMs) {
      if (this.#broker !== null && !this.#broker.metadata.isEmpty) {
        this.#server ??= load(this.#options, this.#broker);
        return this.#server;
      }
      await sleep(metadataLookMs);
    }
    return null;
  }

  /** Ends every connection at once. */
  close(): void {
    this.#broker = null;
    void this.#server?.then((server) => server.close());
  }
}

async function load(options: KafkaOptions, broker: BrokerApi): Promise<KafkaServer> {
  const { KafkaServer, createRequestBudget } = await import("@sordini/kafka-listener");
  keepCompiled();
  requestBudget ??= createRequestBudget();
  const budgets = { ...options.budgets, atWork: requestBudget };
  const server = new KafkaServer({ ...options, budgets, clock: systemClock, timers: systemTimers });
  server.open(broker);
  return server;
}
