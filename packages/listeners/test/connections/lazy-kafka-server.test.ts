import type { BrokerApi } from "@sordini/broker";
import type { KafkaServerOptions } from "@sordini/kafka-listener";
import { expect, onTestFinished, test } from "vitest";
import { LazyKafkaServer } from "../../src/connections/lazy-kafka-server.ts";

function starting() {
  const metadata = { isEmpty: true };
  const kafka = new LazyKafkaServer({ idleMsMax: 60_000 } as KafkaServerOptions);
  onTestFinished(() => kafka.close());
  return { kafka, metadata, broker: { metadata } as BrokerApi };
}

// kcat gives up immediately if every broker of a starting cluster closes its connection.
test("a client that connects early is served once the broker has metadata", async () => {
  const { kafka, metadata, broker } = starting();
  const server = kafka.server();
  kafka.open(broker);
  metadata.isEmpty = false;
  expect(await server).not.toBeNull();
});

test("a client is rejected if the broker receives no metadata in time", async () => {
  const { kafka, broker } = starting();
  kafka.open(broker);
  expect(await kafka.server()).toBeNull();
});
