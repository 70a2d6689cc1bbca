// Checks the advice in docs/migrate/zookeeper-tutorials.md, and the errors of a reader who skips a
// step, against the image's default settings.

import { expect, test } from "vitest";
import { loadInImage } from "./images/support.ts";

const voters = "1@kafka1:9190,2@kafka2:9190,3@kafka3:9190";

/** The second broker of a tutorial often uses 9093, which is the controller's default port. */
const tutorial = {
  KAFKA_BROKER_ID: "2",
  KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka2:29092,OUTSIDE://localhost:9093",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
  KAFKA_INTER_BROKER_LISTENER_NAME: "INSIDE",
  KAFKA_CONTROLLER_QUORUM_VOTERS: voters,
};
const listeners = "INSIDE://:29092,OUTSIDE://:9093";

test.each([
  ["several brokers", {}, 3],
  ["one broker", { KAFKA_CONTROLLER_QUORUM_VOTERS: "2@kafka2:9190" }, 1],
  ["explicit listeners", { KAFKA_LISTENERS: `${listeners},CONTROLLER://:9190` }, 3],
])("the steps work for %s", (_, variables, voterCount) => {
  const { config, notices } = loadInImage({ ...tutorial, ...variables });
  expect(notices).toEqual([]);
  expect(config.voters).toHaveLength(voterCount);
  expect(config.ownController).toEqual({ nodeId: 2, host: "kafka2", port: 9190 });
  expect(config.controllerListeners).toMatchObject([{ host: "0.0.0.0", port: 9190 }]);
});

test("a single broker without a list of voters is its own controller", () => {
  const variables = { KAFKA_BROKER_ID: "2", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092" };
  expect(loadInImage(variables).config.voters).toMatchObject([{ nodeId: 2, port: 9093 }]);
});

test.each([
  [{ KAFKA_ZOOKEEPER_CONNECT: "zk:2181" }, "Replace the key with controller.quorum.voters"],
  [{ ZOOKEEPER_CONNECT: "zk:2181" }, "ZooKeeper is not supported"],
  [{ KAFKA_LISTENERS: listeners }, "such as CONTROLLER://:9190"],
  [
    { KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT" },
    "such as CONTROLLER:PLAINTEXT",
  ],
  [{ KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INSIDE:PLAINTEXT,OUTSIDE:SSL" }, "CONTROLLER:SSL"],
  [{ KAFKA_CONTROLLER_QUORUM_VOTERS: "" }, /^controller.quorum.voters.*OUTSIDE uses 9093/],
  [
    {
      KAFKA_CONTROLLER_QUORUM_VOTERS: voters.replaceAll("9190", "9093"),
      KAFKA_LISTENERS: listeners,
    },
    /controller.quorum.voters.*OUTSIDE uses 9093/,
  ],
])("the error for %o says what to change", (variables, advice) => {
  expect(() => loadInImage({ ...tutorial, ...variables })).toThrow(advice);
});

test.each([
  ["KAFKA_ADVERTISED_HOST_NAME", "set advertised.listeners"],
  ["KAFKA_ADVERTISED_PORT", "set advertised.listeners"],
  ["KAFKA_CREATE_TOPICS", "sordini topic create"],
])("the warning about %s names its replacement", (name, advice) => {
  const { notices } = loadInImage({ ...tutorial, [name]: "1" });
  expect(notices).toEqual([{ level: "warn", message: expect.stringContaining(advice) }]);
});
