import { quickRetryMs } from "@sordini/base";
import { setTimeout as sleep } from "node:timers/promises";
import type { BrokerApi, ControllerApi } from "@sordini/broker";
import type { KafkaServer, KafkaServerOptions, RequestBudgets } from "@sordini/kafka-listener";
import { scheduleCompileCacheFlush } from "@sordini/node-ports/flush-compile-cache";
import { systemClock, systemTimers } from "@sordini/platform/system";
import { metadataWaitMsMax } from "./limits.ts";

type KafkaOptions = Omit<KafkaServerOptions, "budgets" | "clock" | "timers"> & {
  readonly budgets: Omit<KafkaServerOptions["budgets"], keyof RequestBudgets>;
};

/** All listeners of the process share these budgets. The first one to be loaded creates them. */
let requestBudgets: RequestBudgets | undefined;

/**
 * The Kafka server of one listener, created when its first client connects. Its schemas and
 * handlers are a quarter of all modules, so only a broker loads them earlier.
 */
export class LazyKafkaServer {
  readonly #options: KafkaOptions;
  #broker: BrokerApi | ControllerApi | null = null;
  #server: Promise<KafkaServer> | null = null;

  constructor(options: KafkaOptions) {
    this.#options = options;
  }

  /** Starts serving connections with this broker or controller. */
  open(broker: BrokerApi | ControllerApi): void {
    this.#broker = broker;
  }

  /** Resolves to null if the broker is not open or has no metadata after a short wait. */
  async server(): Promise<KafkaServer | null> {
    for (let waitedMs = 0; waitedMs < metadataWaitMsMax; waitedMs += quickRetryMs) {
      if (this.#broker !== null && !this.#broker.metadata.isEmpty) {
        this.#server ??= load(this.#options, this.#broker);
        return this.#server;
      }
      await sleep(quickRetryMs);
    }
    return null;
  }

  /** Closes all connections immediately. */
  close(): void {
    this.#broker = null;
    void this.#server?.then((server) => server.close());
  }
}

async function load(
  options: KafkaOptions,
  broker: BrokerApi | ControllerApi,
): Promise<KafkaServer> {
  const { KafkaServer, createRequestBudgets } = await import("@sordini/kafka-listener");
  scheduleCompileCacheFlush();
  requestBudgets ??= createRequestBudgets();
  const budgets = { ...options.budgets, ...requestBudgets };
  const server = new KafkaServer({ ...options, budgets, clock: systemClock, timers: systemTimers });
  server.open(broker);
  return server;
}
