import { Client } from "@sordini/client";
import type { Generator, GeneratorOptions } from "./generator.ts";

/** Longer than any outage that a run may survive: what fails was refused, or lost its cluster. */
const deliveryTimeoutMs = 60_000;
const bufferBytes = 8 * 1024 * 1024;
const closeTimeoutMs = 1000;

/** Our own SDK, over gRPC; `Sdk` may be the `Client` of another version. */
export function openSordini(
  { bootstrap, clientId, topic }: GeneratorOptions,
  Sdk = Client,
): Generator {
  const client = new Sdk({ bootstrap, clientId });
  const producer = client.producer({ acks: "all", deliveryTimeoutMs, bufferBytes });
  return {
    ready: () => producer.ready(topic),
    enqueue: (record, onDelivery) => producer.enqueue(topic, record, onDelivery),
    flush: () => producer.flush(),
    close: () => client.close({ timeoutMs: closeTimeoutMs }),
  };
}
