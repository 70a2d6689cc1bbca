import { setTimeout as sleep } from "node:timers/promises";
import type { BrokerApi } from "@sordini/broker";
import type { KafkaServer, KafkaServerOptions } from "@sordini/kafka-listener";
import { keepCompiled } from "../keep-compiled.ts";
import { metadataLookMs, metadataWaitMsMax } from "./limits.ts";

/**
 * Kafka's protocol on one listener, loaded with its first client: its schemas and handlers are a
 * quarter of our modules, and every node would start later for them (docs/non-obvious.md).
 */
export class KafkaOnDemand {
  readonly #options: KafkaServerOptions;
  #broker: BrokerApi | null = null;
  #server: Promise<KafkaServer> | null = null;

  constructor(options: KafkaServerOptions) {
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

async function load(options: KafkaServerOptions, broker: BrokerApi): Promise<KafkaServer> {
  const { KafkaServer } = await import("@sordini/kafka-listener");
  keepCompiled();
  const server = new KafkaServer(options);
  server.open(broker);
  return server;
}
