import { Client, type ClientOptions } from "@sordini/client";
import type { Generator, GeneratorOptions } from "./generator.ts";

/** This exceeds every injected outage, so a failed send means a rejection or a stuck cluster. */
const deliveryTimeoutMs = 60_000;
const bufferBytes = 8 * 1024 * 1024;
const closeTimeoutMs = 1000;

/** Unlike other libraries, the SDK also takes functions that return its current credentials. */
interface SordiniOptions extends Omit<GeneratorOptions, "credentials"> {
  readonly credentials?: Pick<ClientOptions, "tls" | "sasl"> | undefined;
}

/** Creates a producer of the Sordini SDK. `Sdk` may be the `Client` of another version. */
export function openSordini(
  { bootstrap, credentials, clientId, topic, acks = "all" }: SordiniOptions,
  Sdk = Client,
): Generator {
  const client = new Sdk({ bootstrap, ...credentials, clientId });
  const producer = client.producer({ acks, deliveryTimeoutMs, bufferBytes });
  return {
    ready: () => producer.ready(topic),
    enqueue: (record, onDelivery) => producer.enqueue(topic, record, onDelivery),
    flush: () => producer.flush(),
    close: () => client.close({ timeoutMs: closeTimeoutMs }),
  };
}
