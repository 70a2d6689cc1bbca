import { afterAll, expect, test } from "vitest";
import { Client, json, SordiniError } from "../src/index.ts";

// Mistakes that untyped callers make. They must fail without a broker, as none is running.

const client = new Client({ bootstrap: "127.0.0.1:1" });
const admin = client.admin();
const producer = client.producer();
afterAll(() => client.close());

const calls = {
  client: (given: never) => new Client(given),
  producer: (given: never) => client.producer(given),
  consumer: (given: never) => client.consumer(given),
  topic: (given: never) => producer.send(given, { value: null }),
  enqueue: (given: never) => producer.enqueue("t", { value: null }, given),
  close: (given: never) => client.close(given),
  record: (given: never) => producer.send("t", given),
  headers: (given: never) => producer.send("t", { value: "x", headers: given }),
  definition: (given: never) => producer.send(given, { value: "x" } as never),
  subscribe: (given: never) => client.consumer().subscribe(given),
  run: (given: never) => client.consumer({ group: "g" }).run(given, () => {}, { deadLetter: "d" }),
  handler: (given: never) => client.consumer({ group: "g" }).run("t", given),
  createTopics: (given: never) => admin.createTopics([given]),
  deleteTopics: (given: never) => admin.deleteTopics([given]),
  createPartitions: (given: never) => admin.createPartitions([given]),
  alterConfigs: (given: never) => admin.alterConfigs([given]),
  describeConfigs: (given: never) => admin.describeConfigs([given]),
  electLeaders: (given: never) => admin.electLeaders(given),
  listGroups: (given: never) => admin.listGroups(given),
  deleteGroups: (given: never) => admin.deleteGroups(given),
  reset: (given: never) => admin.resetGroupOffsets("g", given),
  unregisterBroker: (given: never) => admin.unregisterBroker(given),
  removeQuorumVoter: (given: never) => admin.removeQuorumVoter(given),
};

test.each<[keyof typeof calls, unknown, string]>([
  ["client", { brokers: ["a:1"] }, "Unknown option brokers for a client (did you mean bootstrap?)"],
  ["client", { "bootstrap.servers": "a:1" }, "did you mean bootstrap?"],
  ["client", { bootstrap: "a:1", requestTimeout: 1 }, "did you mean requestTimeoutMs?"],
  ["client", undefined, "Expected an object { bootstrap, "],
  ["client", "a:1", 'for a client, got "a:1"'],
  ["producer", { "linger.ms": 5 }, "did you mean lingerMs?"],
  ["producer", { lingerMs: "5" }, 'lingerMs must be an integer of at least 0, got "5"'],
  ["producer", { idempotent: "false" }, 'idempotent must be true or false, got "false"'],
  ["consumer", { group: "g\ud800" }, "Invalid Unicode in group"],
  ["deleteTopics", "t\ud800", "Invalid Unicode in one of the topics"],
  ["topic", "t\ud800", "Invalid Unicode in the topic"],
  ["client", { bootstrap: "a:1", clientId: "x".repeat(20_000) }, "1000 characters, got 20000"],
  ["enqueue", undefined, "onDelivery must be a function, got undefined"],
  ["close", { timeoutMs: Number.NaN }, "timeoutMs must be a number, got NaN"],
  ["consumer", { group_id: "g" }, "did you mean group?"],
  ["consumer", { fromBeginning: true }, "did you mean from?"],
  ["consumer", { outOfRange: "none" }, 'must be one of "earliest", "latest", "error"'],
  ["topic", { topic: "t", messages: [] }, 'topic name or { name }, as in send("orders", record)'],
  ["topic", undefined, 'send("orders", record), got undefined'],
  ["record", undefined, "A record must be an object"],
  ["record", [{ value: "x" }], "got an array. Use sendMany for several records."],
  ["definition", { name: "t", value: json }, "the topic's value must be bytes, string"],
  ["subscribe", { name: "t", key: "string" }, `Cannot read "t": the topic's key must be`],
  ["subscribe", { topic: { name: "t", value: json }, partition: 0 }, "got a function"],
  ["run", { name: "t", value: { "~standard": {} } }, "json(schema)"],
  ["handler", undefined, 'handler must be a function, got undefined. Example: run("orders", '],
  ["headers", "a=b", 'headers is "a=b". Pass { name: value } or'],
  ["headers", null, "headers is null"],
  ["headers", ["ab", "cd"], "Header 0 is not a pair"],
  ["headers", [{ key: "a", value: "b" }], "Header 0 is not a pair"],
  ["headers", [[1, "b"]], "The name of header 0 is 1"],
  ["headers", { tries: 3 }, 'Header "tries" must be bytes, a string or null, got 3'],
  ["createTopics", "t", 'Expected an object { name } for a new topic, got "t"'],
  ["createTopics", { topic: "t" }, "did you mean name?"],
  ["createTopics", { partitions: 3 }, "Missing option name for a new topic"],
  ["createTopics", { name: "t", partitions: 1.5 }, "partitions must be a 32-bit integer, got 1.5"],
  ["createTopics", { name: "t", config: { "retention.ms": 5 } }, "must be a string, got 5"],
  ["deleteTopics", { name: "t" }, "The topics to delete must be strings, got an object"],
  ["createPartitions", { name: "t" }, "Missing option count"],
  ["alterConfigs", { resource: { type: "cluster" }, key: "k" }, "Missing option value"],
  ["describeConfigs", { type: 2, name: "t" }, 'type must be one of "topic", "group", "broker"'],
  ["electLeaders", { unclean: "false" }, "unclean must be true or false"],
  ["electLeaders", { partitions: [{ topic: "t" }] }, "Missing option partition"],
  ["listGroups", { states: ["stable"] }, 'must be one of "Empty", "Stable"'],
  ["deleteGroups", [{ groupId: "g" }], "A group id must be a string"],
  ["reset", { to: "latest", topic: "t" }, "did you mean topics?"],
  ["reset", { to: "latest", dryRun: true }, "Unknown option dryRun for a reset"],
  ["reset", { to: { shift: 1 } }, "Invalid position"],
  ["reset", { to: -1 }, "to must be an integer of at least 0, got -1"],
  ["reset", { to: 0, offsets: [] }, "Unknown option to for a reset to given offsets"],
  ["reset", { offsets: [{ topic: "t", partition: 0, offset: "1" }] }, 'at least 0, got "1"'],
  ["unregisterBroker", { nodeId: 3 }, "nodeId must be a 32-bit integer, got an object"],
  ["removeQuorumVoter", { nodeId: 3 }, "Missing option directoryId"],
])("%s: %j", async (name, given, message) => {
  const called = (async () => calls[name](given as never))();
  await expect(called).rejects.toThrow(SordiniError);
  await expect(called).rejects.toThrow(message);
});
