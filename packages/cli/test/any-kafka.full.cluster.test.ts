// `npm run test:kafka` also runs these tests against Apache Kafka.

import { Client } from "@sordini/client";
import {
  isKafka,
  kafkaVersion,
  startCluster,
  startRegistry,
  type TestCluster,
} from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { runInProcess } from "./support/console.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
  await outputOf("topic create cli-plain cli-avro cli-input cli-output cli-failed cli-open -p 1");
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

function run(line: string, stdin = "") {
  return runInProcess(line.split(" "), { bootstrap: cluster.bootstrap, stdin });
}

/** Returns the output of a command that must succeed. */
async function outputOf(line: string, stdin = ""): Promise<string> {
  const { exitCode, stdout, stderr } = await run(line, stdin);
  if (exitCode !== 0) throw new Error(`"${line}" exited with ${exitCode}: ${stderr}`);
  return stdout;
}

async function jsonOf(line: string): Promise<unknown> {
  return JSON.parse(await outputOf(`${line} -o json`));
}

test("records, offsets and a group's lag agree", async () => {
  await outputOf("produce cli-plain --compression zstd", "a\nb\nc\n");
  expect(await outputOf("consume cli-plain -g cli-readers --from start -n 2")).toBe("a\nb\n");
  expect(await jsonOf("group lag cli-readers")).toMatchObject([{ lag: 1 }]);
  await outputOf("group reset cli-readers --to earliest");
  expect(await outputOf("group describe cli-readers")).toContain("lag 3");
  await outputOf("group delete cli-readers");
  await outputOf("topic delete-records cli-plain --partition 0 --before 1");
  expect(await jsonOf("offsets cli-plain")).toMatchObject([{ records: 2 }]);
});

test("changes to topics, quotas and users are visible at once", async () => {
  await outputOf("topic create cli-altered -p 1");
  await outputOf("topic alter cli-altered -p 2 -c retention.ms=1d");
  expect(await outputOf("topic describe cli-altered")).toMatch(/2 partitions.*86400000/s);
  await outputOf("topic delete cli-altered");
  expect(await outputOf("topic list --names")).not.toContain("cli-altered");
  await outputOf("quota set --user cli-user producer_byte_rate=5MB");
  expect(await outputOf("quota list")).toMatch(/cli-user +5 MB/);
  await outputOf("quota delete --user cli-user");
  await outputOf("user set cli-user --generate");
  expect(await outputOf("user list")).toContain("cli-user");
  await outputOf("user delete cli-user");
});

test.each([
  ["cluster info", /active controller \d/],
  ["cluster wait", /all replicas in sync/],
  ["cluster log-dirs", /online/],
  ["quorum status", /leader +up/],
  ["partition status", /no partition is moving/],
])("%s describes the cluster", async (line, expected) => {
  await expect.poll(() => outputOf(line)).toMatch(expected);
});

test("Avro records pass through the registry", async () => {
  const registry = await startRegistry();
  onTestFinished(registry.close);
  const url = registry.clientOptions.schemaRegistry?.url;
  const option = url === undefined ? "" : ` --registry-url ${url}`;
  const schema = { type: "record", name: "Flight", fields: [{ name: "delay", type: "int" }] };
  await outputOf(`schema register cli-avro-value --type avro${option}`, JSON.stringify(schema));
  await outputOf(`produce cli-avro --value-schema latest${option}`, '{"delay":12}\n');
  expect(await outputOf(`consume cli-avro --from start -n 1${option}`)).toBe('{"delay":12}\n');
});

test("a takeover is refused for a registry with a URL", async () => {
  const { stderr } = await run("schema take-over --registry-url http://127.0.0.1:1");
  expect(stderr).toContain("A takeover needs a Sordini cluster");
});

test("redrive returns the dead letter of an exactly-once run only once", async () => {
  await outputOf("produce cli-input", "bad\ngood\n");
  await client.consumer({ group: "cli-workers", from: "earliest", stopAtEnd: true }).run(
    "cli-input",
    ({ offset, value }, { tx }) => {
      tx.send("cli-output", { value });
      if (offset === 0) throw new Error("The record is invalid");
    },
    { transactionalId: "cli-worker", deadLetter: { name: "cli-failed" } },
  );
  const contentOf = (topic: string) => outputOf(`consume ${topic} --from start --exit-at-end`);
  await expect.poll(() => contentOf("cli-output")).toBe("good\n");
  await expect.poll(() => contentOf("cli-failed")).toBe("bad\n");
  await outputOf("topic redrive cli-failed --allow cli-input --yes");
  await outputOf("topic redrive cli-failed --allow cli-input");
  await expect.poll(() => contentOf("cli-input")).toBe("bad\ngood\nbad\n");
});

test("an open transaction is listed and aborted", async () => {
  const transaction = await client.producer({ transactionalId: "cli-stuck" }).transaction();
  await transaction.send("cli-open", { value: "aborted" });
  expect(await outputOf("txn list --state ongoing")).toContain("cli-stuck");
  expect(await outputOf("txn describe cli-stuck")).toContain("cli-open");
  await outputOf("txn abort cli-stuck --yes");
  await outputOf("produce cli-open", "later\n");
  expect(await outputOf("consume cli-open --from start -n 1")).toBe("later\n");
});

test("group configs need Kafka 4 or Sordini", async () => {
  const { stdout, stderr } = await run("config describe --group cli-readers --all");
  const isKafka3 = kafkaVersion?.startsWith("3.") === true;
  expect(stdout + stderr).toContain(
    isKafka3 ? "Group configs need Kafka 4" : "consumer.session.timeout.ms",
  );
});

test.runIf(isKafka).each([
  ["cluster events --follow", "The event log"],
  ["cluster connections", "Listing connections"],
  ["cluster balance", "Balancing"],
  ["cluster resize 1,2,3,4", "Resizing"],
  ["broker drain 1", "drain"],
  ["broker maintenance 1", "maintenance"],
  ["broker decommission 1", "decommission"],
  ["topic alter cli-plain -r 2", "replication factor"],
  ["acl check alice --topic cli-plain --operation read", "Checking an access"],
  ["schema list", "--registry-url"],
])("on Kafka, %s fails and names the feature", async (line, feature) => {
  expect(await run(line)).toEqual({
    exitCode: 1,
    stdout: "",
    stderr: expect.stringMatching(`${feature}.* needs a Sordini cluster`),
  });
});
