import { afterAll, expect, test } from "vitest";
import { Client, json, SordiniError } from "../src/index.ts";

// What programs without types get wrong. None of it waits for a broker: there is none.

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
  ["client", { brokers: ["a:1"] }, "brokers is no option of a client (did you mean bootstrap?)"],
  ["client", { "bootstrap.servers": "a:1" }, "did you mean bootstrap?"],
  ["client", { bootstrap: "a:1", requestTimeout: 1 }, "did you mean requestTimeoutMs?"],
  ["client", undefined, "a client takes an object, { bootstrap, "],
  ["client", "a:1", 'not "a:1"'],
  ["producer", { "linger.ms": 5 }, "did you mean lingerMs?"],
  ["producer", { lingerMs: "5" }, 'lingerMs is "5"; it may be a whole number'],
  ["producer", { idempotent: "false" }, 'idempotent is "false"; it may be true or false'],
  ["consumer", { group: "g\ud800" }, "with half of a character"],
  ["deleteTopics", "t\ud800", "with half of a character"],
  ["topic", "t\ud800", "with half of a character"],
  ["client", { bootstrap: "a:1", clientId: "x".repeat(20_000) }, "clientId has 20000 characters"],
  ["enqueue", undefined, "the callback is undefined; give a function"],
  ["close", { timeoutMs: Number.NaN }, "timeoutMs is NaN; it may be a number"],
  ["consumer", { group_id: "g" }, "did you mean group?"],
  ["consumer", { fromBeginning: true }, "did you mean from?"],
  ["consumer", { outOfRange: "none" }, 'it may be "earliest", "latest", "error"'],
  ["topic", { topic: "t", messages: [] }, 'give its name or { name }: send("orders", { value })'],
  ["topic", undefined, "the topic is undefined"],
  ["record", undefined, "a record is an object"],
  ["record", [{ value: "x" }], "not an array; sendMany takes several"],
  ["definition", { name: "t", value: json }, "the topic's value is a function; give bytes, string"],
  ["subscribe", { name: "t", key: "string" }, `"t" cannot be read: the topic's key is "string"`],
  ["subscribe", { topic: { name: "t", value: json }, partition: 0 }, "value is a function"],
  ["run", { name: "t", value: { "~standard": {} } }, "json(schema)"],
  ["handler", undefined, 'the handler is undefined; give a function: run("orders", '],
  ["headers", "a=b", 'headers is "a=b"; give { name: value } or'],
  ["headers", null, "headers is null"],
  ["headers", ["ab", "cd"], "header 0 is not a pair"],
  ["headers", [{ key: "a", value: "b" }], "header 0 is not a pair"],
  ["headers", [[1, "b"]], "the name of header 0 is 1"],
  ["headers", { tries: 3 }, 'header "tries" is 3; give bytes, text or null'],
  ["createTopics", "t", 'a new topic takes an object, { name }, not "t"'],
  ["createTopics", { topic: "t" }, "did you mean name?"],
  ["createTopics", { partitions: 3 }, "a new topic needs the option name"],
  ["createTopics", { name: "t", partitions: 1.5 }, "partitions is 1.5; it may be a whole number"],
  ["createTopics", { name: "t", config: { "retention.ms": 5 } }, "is 5; it may be a string"],
  ["deleteTopics", { name: "t" }, "topics to delete are names, not an object"],
  ["createPartitions", { name: "t" }, "needs the option count"],
  ["alterConfigs", { resource: { type: "cluster" }, key: "k" }, "needs the option value"],
  ["describeConfigs", { type: 2, name: "t" }, 'type is 2; it may be "topic", "group", "broker"'],
  ["electLeaders", { unclean: "false" }, "it may be true or false"],
  ["electLeaders", { partitions: [{ topic: "t" }] }, "needs the option partition"],
  ["listGroups", { states: ["stable"] }, 'it may be "Empty", "Stable"'],
  ["deleteGroups", [{ groupId: "g" }], "a group is given by its name"],
  ["reset", { to: "latest", topic: "t" }, "did you mean topics?"],
  ["reset", { to: "latest", dryRun: true }, "dryRun is no option of a reset"],
  ["reset", { to: { shift: 1 } }, "is no position"],
  ["reset", { to: -1 }, "to is -1"],
  ["reset", { to: 0, offsets: [] }, "to is no option of a reset to given offsets"],
  ["reset", { offsets: [{ topic: "t", partition: 0, offset: "1" }] }, 'offset is "1"'],
  ["unregisterBroker", { nodeId: 3 }, "nodeId is an object"],
  ["removeQuorumVoter", { nodeId: 3 }, "needs the option directoryId"],
])("%s: %j", async (name, given, message) => {
  const called = (async () => calls[name](given as never))();
  await expect(called).rejects.toThrow(SordiniError);
  await expect(called).rejects.toThrow(message);
});
