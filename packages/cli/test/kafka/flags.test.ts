import { expect, test } from "vitest";
import {
  aliased,
  integer,
  parseCommandLine,
  repeated,
  text,
  toggle,
} from "../../src/kafka/flags.ts";
import { wholeNamePattern } from "../../src/kafka/java-pattern.ts";
import { kafkaTools } from "../../src/kafka/tools.ts";
import { runIn } from "../support/console.ts";

const flags = {
  list: toggle("List"),
  topic: aliased(text("name", "A topic"), "t"),
  partitions: integer("count", "A count"),
  config: repeated("key=value", "A setting"),
};

function kafka(line: string) {
  return runIn({}, ["kafka", ...line.split(" ")]);
}

test("a flag may have one dash, and its value may be attached or start with a dash", () => {
  const words = "-list -t a --partitions -1 --config=a=1 stray --config b=2".split(" ");
  const { options, operands } = parseCommandLine(flags, words);
  expect(options).toEqual({ list: true, topic: "a", partitions: -1, config: ["a=1", "b=2"] });
  expect(operands).toEqual(["stray"]);
});

test.each([
  ["--lis", "lis is not a recognized option"],
  ["--constructor", "constructor is not a recognized option"],
  ["--topic", "Option topic requires an argument"],
  ["--list=false", "Option list takes no argument"],
  ["--topic a -t b", "Found multiple arguments for option topic, but you asked for only one"],
  ["--partitions many", "Cannot parse argument 'many' of option partitions"],
])("%s is refused", (line, message) => {
  expect(() => parseCommandLine(flags, line.split(" "))).toThrow(message);
});

test.each(kafkaTools)("$name prints its help without a cluster", async ({ name, load }) => {
  const { exitCode, stdout } = await kafka(`${name} --help`);
  expect(exitCode).toBe(0);
  expect(stdout).toContain((await load()).tool.description);
});

const server = "--bootstrap-server localhost:9092";

test.each([
  ["topics --zookeeper localhost:2181 --list", /^--zookeeper is not .* Use --bootstrap-server/],
  ["topics --list", /^--bootstrap-server must be specified/],
  ["topics --list --bootstrap-server kafka:port", /^Invalid url in bootstrap.servers: kafka/],
  [`topics ${server} --alter --topic a --config a=1`, /Use kafka-configs/],
  [`topics ${server} --delete --topic-id x`, /^Missing required argument "\[topic\]"/],
  [`configs ${server} --describe --broker-logger 1`, /^--broker-logger is not supported/],
  [`configs ${server} --describe --entity-type client-metrics`, /^Invalid entity type/],
  [`configs ${server} --describe --topic a --user b`, /^Only 'users' and 'clients'/],
  [`configs ${server} --alter --topic a`, /^At least one of --add-config/],
  ["cluster cluster-id -b localhost:9092 -C localhost:9093", /^Specify exactly one of/],
  ["metadata-quorum --bootstrap-controller=localhost:9093 add-controller", /use `sordini quorum`/],
  ["cluster id", /must be one of cluster-id, unregister, list-endpoints/],
])("%s fails with code 1 before it connects", async (line, message) => {
  const { exitCode, stdout, stderr, connected } = await kafka(line);
  expect({ exitCode, stdout, connected }).toEqual({ exitCode: 1, stdout: "", connected: [] });
  expect(stderr).toMatch(message);
});

test("an invalid list of configs is not quoted, because it may contain a password", async () => {
  const line = `configs ${server} --alter --user a --add-config SCRAM-SHA-256=password=hunter2`;
  const { exitCode, stderr } = await kafka(line);
  expect(exitCode).toBe(1);
  expect(stderr).not.toContain("hunter2");
});

test.each([
  String.raw`(?!\Qkeep\E).*`,
  String.raw`[^\p{Lower}]+`,
  "[a-z&&t]+",
  "[^a[k]]*.*",
  "[^]k]*",
  "a)|(.*",
])("the pattern %s is refused, because it could match more than in Java", (pattern) => {
  expect(() => wholeNamePattern(pattern)).toThrow(`${pattern} is an invalid regex.`);
});

test("a pattern must match a whole name", () => {
  const pattern = wholeNamePattern(String.raw`a|b\-[\w.]\d+`);
  expect(["a", "ab", "b-.12", "xb-.12"].filter((name) => pattern.test(name))).toEqual([
    "a",
    "b-.12",
  ]);
});
