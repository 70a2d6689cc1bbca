import type { BrokerApi } from "@sordini/broker";
import type { KafkaServerOptions } from "@sordini/kafka-listener";
import { expect, onTestFinished, test } from "vitest";
import { KafkaOnDemand } from "../../src/connections/kafka-on-demand.ts";

function starting() {
  const metadata = { isEmpty: true };
  const kafka = new KafkaOnDemand({ idleMsMax: 60_000 } as KafkaServerOptions);
  onTestFinished(() => kafka.close());
  return { kafka, metadata, broker: { metadata } as BrokerApi };
}

// kcat gives up at once when every broker of a cluster that starts has closed its connection.
test("a client that comes before its broker has heard of the cluster is served then", async () => {
  const { kafka, metadata, broker } = starting();
  const server = kafka.server();
  kafka.open(broker);
  metadata.isEmpty = false;
  expect(await server).not.toBeNull();
});

test("one whose broker hears nothing is sent on", async () => {
  const { kafka, broker } = starting();
  kafka.open(broker);
  expect(await kafka.server()).toBeNull();
});
