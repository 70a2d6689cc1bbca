// Checks the advice in docs/migrate/zookeeper-tutorials.md against the image's default settings.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { environmentProperties } from "../../src/config/environment.ts";
import { loadConfig } from "../../src/config/load.ts";
import { parseProperties } from "../../src/config/properties.ts";

const imageFile = join(import.meta.dirname, "../../../../deploy/server.properties");
const image = parseProperties(readFileSync(imageFile, "utf8"), "server.properties");
const machine = { hostName: "box", isOwnHost: (host: string) => host === "localhost" };

function load(environment: Readonly<Record<string, string>>) {
  return loadConfig([...image, ...environmentProperties(environment)], machine).config;
}

/** These are the variables of a typical tutorial, after the changes that the page describes. */
const tutorial = {
  KAFKA_BROKER_ID: "2",
  KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-2:29092,PLAINTEXT_HOST://localhost:9092",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP:
    "PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT",
  KAFKA_INTER_BROKER_LISTENER_NAME: "PLAINTEXT",
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1",
};

test("a single broker is its own controller once zookeeper.connect is deleted", () => {
  expect(load(tutorial).voters).toMatchObject([{ nodeId: 2, port: 9093 }]);
});

test("several brokers only need the list of voters", () => {
  const voters = "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093";
  const config = load({ ...tutorial, KAFKA_CONTROLLER_QUORUM_VOTERS: voters });
  expect(config.voters).toHaveLength(3);
  expect(config.ownController).toEqual({ nodeId: 2, host: "kafka-2", port: 9093 });
});

test("the list of voters moves the controller away from a port that a listener uses", () => {
  const environment = {
    ...tutorial,
    KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-2:9093,PLAINTEXT_HOST://localhost:9092",
  };
  expect(() => load(environment)).toThrow("9093");
  const config = load({ ...environment, KAFKA_CONTROLLER_QUORUM_VOTERS: "2@localhost:9094" });
  expect(config.ownController).toMatchObject({ port: 9094 });
});
