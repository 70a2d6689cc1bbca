// Runs the table of values and schema changes through every place that encodes or decodes.
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, type Producer } from "@sordini/client";
import { type Sources, testDriver, topology } from "@sordini/streams";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Sordini } from "../support/binary.ts";
import { runInProcess } from "../support/console.ts";
import {
  allRows,
  blank,
  Outcomes,
  parseDigits,
  recordOf,
  renamed,
  type Row,
  type Suite,
  suites,
  textOf,
  type ValueTopic,
  validRows,
} from "./cells.ts";
import { type Fields, refused } from "./table.ts";

const stores = ["table", "plain", "serde"] as const;
type Store = (typeof stores)[number];

const wait = { timeout: 30_000 };
const typedRows = allRows.filter((row) => row.received !== refused || row.text !== undefined);
const shown = ({ text }: Row) => (text === undefined ? undefined : parseDigits(text));
/** The outcomes of sending each row to its suite's topic, which several places read. */
const produced = new Outcomes();

let cluster: Cluster;
let client: Client;
let producer: Producer;
let consoleCommand: Sordini;

beforeAll(async () => {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
  };
  cluster = await startCluster({ brokers: 1, settings });
  consoleCommand = new Sordini(["console", "-b", cluster.bootstrap]);
  client = new Client({ bootstrap: cluster.bootstrap });
  producer = client.producer();
  await client.admin().createTopics(suites.map(({ name }) => ({ name, partitions: 1 })));
  await inEachSuite(({ rows, writer }) =>
    produced.send(rows, (row) => producer.send(writer, recordOf(row))),
  );
});

afterAll(async () => {
  await consoleCommand?.[Symbol.asyncDispose]();
  await client?.close();
  await cluster?.close();
});

test("a consumer reads what a producer has sent", async () => {
  expect((await consume(produced, ({ reader }) => reader)).faults()).toEqual([]);
});

test("a field is set in a decoded value", async () => {
  const outcomes = new Outcomes();
  await inEachSuite(async ({ rows, writer, reader }) => {
    const { value } = await client.decode(writer, await client.encode(writer, { value: blank }));
    for (const row of rows) {
      await outcomes.note(row.key, async () => {
        const encoded = await client.encode(writer, recordOf(row, value as Fields));
        return (await client.decode(reader, encoded)).value;
      });
    }
  });
  expect(outcomes.faults()).toEqual([]);
});

test("a decoded value is modified and sent on", async () => {
  const at = await createTopics();
  const outcomes = await consume(produced, ({ reader }) => reader);
  await inEachSuite(({ rows, reader }) =>
    outcomes.send(rows, ({ key }, value) =>
      producer.send(at(reader), { key, value: { ...(value as Fields), step: 2 } }),
    ),
  );
  expect.soft((await consume(outcomes, ({ reader }) => at(reader))).faults(validRows)).toEqual([]);
  const unknown = suites
    .flatMap(({ format, rows }) => (format.keepsUnknownFields ? rows : []))
    .filter(({ field, sent }) => ["added", "removed"].includes(field) && sent !== undefined);
  const returned = await consume(outcomes, ({ writer }) => at(writer));
  expect(returned.faults(unknown, ({ sent }) => sent)).toEqual([]);
});

test("a worker gets the jobs that were added", async () => {
  const at = await createTopics();
  const outcomes = new Outcomes();
  await inEachSuite(async ({ rows, writer, reader }) => {
    const group = at(writer).name;
    await using adder = client.queue(at(writer), { group });
    await using worker = client.queue(at(reader), { group });
    await outcomes.send(rows, (row) => adder.add(recordOf(row)));
    const left = new Set<unknown>(
      rows.map(({ key }) => key).filter((key) => !outcomes.hasFailed(key)),
    );
    void worker.run(
      async (job) => {
        await outcomes.note(job.key, () => job.value);
        left.delete(job.key);
      },
      { concurrency: 100 },
    );
    await expect.poll(() => left.size, wait).toBe(0);
  });
  expect(outcomes.faults()).toEqual([]);
});

test("a Streams app keeps its state across a deployment", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-values-"));
  const at = await createTopics();
  const outputs = { plain: await createTopics(), serde: await createTopics() };
  const [sent, queried] = [new Outcomes(), produced.copy()];
  const countIn = (outcomes: Outcomes) =>
    allRows.filter(({ key }) => !outcomes.hasFailed(key)).length;
  for (const side of ["writer", "reader"] as const) {
    const definition = topology(at(suites[0]!.writer).name, (sources) => {
      const tables = suites.map((suite) => {
        const topic = suite[side];
        keepFirst(sources, at(topic), "plain").changes().to(outputs.plain(topic));
        keepFirst(sources, at(topic), "serde").changes().to(outputs.serde(topic));
        return [suite.name, sources.table(topic)] as const;
      });
      return Object.fromEntries(tables);
    });
    await inEachSuite((suite) =>
      sent.send(suite.rows, (row) =>
        producer.send(at(suite[side]), side === "writer" ? recordOf(row) : secondRecordOf(row)),
      ),
    );
    await using app = await definition.start(client, { stateDir: directory.path });
    const count = countIn(sent) + (side === "writer" ? countIn(produced) : 0);
    await Promise.race([
      app.stopped,
      vi.waitFor(() => expect(app.counts.processed).toBe(count), wait),
    ]);
    if (side === "writer") continue;
    await inEachSuite(async ({ name, rows }) => {
      for (const { key } of rows) await queried.note(key, () => app.tables[name]?.get(key));
    });
  }
  expect.soft(queried.faults(validRows), "table").toEqual([]);
  for (const [store, output] of Object.entries(outputs)) {
    const results = await consume(sent, ({ reader }) => output(reader));
    for (const { key } of validRows) await results.note(key, checkedSecond);
    expect.soft(results.faults(validRows), store).toEqual([]);
  }
});

test.each(stores)("the test driver keeps a %s store across a deployment", async (store) => {
  const versionOf = (topic: ValueTopic) =>
    topology("values", (sources) => {
      const kept = store === "table" ? sources.table(topic) : keepFirst(sources, topic, store);
      kept.changes().to(renamed(topic, "out"));
      return { kept };
    });
  const outcomes = await inEachRow(async (row, { writer, reader }) => {
    const driver = testDriver(versionOf(writer));
    await driver.send(writer, recordOf(row));
    driver.read(renamed(writer, "out"));
    await driver.deploy(versionOf(reader));
    if (store === "table") return driver.tables.kept.get(row.key);
    await driver.send(reader, secondRecordOf(row));
    return driver.read(renamed(reader, "out"))[0]?.value;
  });
  expect(outcomes.faults(validRows)).toEqual([]);
});

test.each(["writer", "reader"] as const)(
  "the test driver runs an app with the %s's schema",
  async (side) => {
    const outcomes = await inEachRow(async (row, suite) => {
      const topic = suite[side];
      const driver = testDriver(
        topology("values", ({ stream }) => stream(topic).to(renamed(topic, "out"))),
      );
      await driver.send(suite.writer, recordOf(row));
      return driver.read(renamed(suite.reader, "out"))[0]?.value;
    });
    expect(outcomes.faults()).toEqual([]);
  },
);

test("the CLI prints what the SDK has sent", async () => {
  const outcomes = produced.copy();
  const names = suites.map(({ name }) => name);
  const output = await runCli(["consume", ...names, "--exit-at-end", "-f", "%k\t%v\n"]);
  for (const [key, text = ""] of output
    .trim()
    .split("\n")
    .map((line) => line.split("\t"))) {
    await outcomes.note(key, () => parseDigits(text));
  }
  expect(outcomes.faults(validRows, shown)).toEqual([]);
});

test("the SDK reads what the CLI has sent", async () => {
  const at = await createTopics();
  const outcomes = new Outcomes();
  await inEachSuite(async ({ rows, writer }) => {
    const id = await schemaIdOf(writer);
    const command = ["produce", at(writer).name, "--value-schema", id ? `id:${id}` : "none"];
    const produce = (batch: Row[]) =>
      runCli([...command, "-k", "|"], batch.map((row) => `${row.key}|${textOf(row)}\n`).join(""));
    await produce(rows.filter(({ received }) => received !== refused));
    // The command stops at a line that it refuses, so each of those needs a run of its own.
    for (const row of rows.filter(({ received, text }) => received === refused && text)) {
      await outcomes.send([row], () => produce([row]));
    }
  });
  expect((await consume(outcomes, ({ reader }) => at(reader))).faults(typedRows)).toEqual([]);
});

test("the SDK reads what the console has sent", async () => {
  const at = await createTopics();
  const outcomes = new Outcomes();
  for (const { rows, writer } of suites) {
    const schemaId = await schemaIdOf(writer);
    const topic = at(writer).name;
    const [described] = await client.admin().describeTopics([topic]);
    const target = { topics: [{ topic, topicId: described?.topicId }] };
    for (const row of rows) {
      const value = { encoding: schemaId ? "schema" : "json", text: textOf(row), schemaId };
      const draft = { key: { encoding: "text", text: row.key }, value, headers: [] };
      await outcomes.send([row], () => callConsole("produce", { topic, target, draft }));
    }
  }
  expect((await consume(outcomes, ({ reader }) => at(reader))).faults(typedRows)).toEqual([]);
});

test("the console's filters find what the SDK has sent, and it shows the record", async () => {
  const outcomes = await inEachRow(async ({ key, path, text }, { name }) => {
    const condition = text === undefined ? `!has(value.${path})` : `value.${path} == ${text}`;
    const decoders = { key: "text", value: "auto" };
    const source = { topic: name, isolation: "read_committed", decoders };
    const view = { ...source, filter: `key == "${key}" && ${condition}` };
    const page = await callConsole("page", { view, start: { at: "oldest" }, limit: 1 });
    const offset = /"offset":(\d+)/.exec(page)?.[1];
    if (offset === undefined) throw new Error(`${condition} matches no record`);
    const address = { ...source, partition: 0, offset: Number(offset), rendering: "whole" };
    return parseDigits(JSON.parse(await callConsole("record", address)).record.value.text);
  }, produced);
  expect(outcomes.faults(validRows, shown)).toEqual([]);
});

async function inEachSuite(action: (suite: Suite) => Promise<void>): Promise<void> {
  await Promise.all(suites.map(action));
}

async function inEachRow(step: (row: Row, suite: Suite) => unknown, earlier = new Outcomes()) {
  const outcomes = earlier.copy();
  for (const suite of suites) {
    for (const row of suite.rows) await outcomes.note(row.key, () => step(row, suite));
  }
  return outcomes;
}

let topicSets = 0;

/** Creates a topic for each suite, and returns a function that points a definition at it. */
async function createTopics(): Promise<(topic: ValueTopic) => ValueTopic> {
  const suffix = String(++topicSets);
  const at = (topic: ValueTopic) => renamed(topic, suffix);
  await client.admin().createTopics(suites.map(({ writer }) => ({ ...at(writer), partitions: 1 })));
  return at;
}

async function consume(earlier: Outcomes, topicOf: (suite: Suite) => ValueTopic) {
  const outcomes = earlier.copy();
  await inEachSuite(async (suite) => {
    await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
    for await (const record of consumer.subscribe(topicOf(suite))) {
      await outcomes.note(record.key, () => record.value);
    }
  });
  return outcomes;
}

/** Stores the fields of each key's first value, with the `step` of its last one. */
function keepFirst({ stream }: Sources, topic: ValueTopic, store: Store) {
  const name = `${topic.name}-${store}`.replace(".", "-");
  const initial = (): Fields => ({});
  const add = (first: Fields, value: Fields): Fields => {
    return { ...("step" in first ? first : value), step: value["step"] };
  };
  if (store === "plain") return stream(topic).aggregate(name, initial, add);
  return stream(topic).aggregate(name, initial, add, { serde: topic.value });
}

function secondRecordOf({ key }: Row) {
  return { key, value: { ...blank, step: 2 } };
}

function checkedSecond(value: unknown): unknown {
  expect(value).toHaveProperty("step", 2);
  return value;
}

async function schemaIdOf(topic: ValueTopic): Promise<number | undefined> {
  if (topic.value.preparation === undefined) return undefined;
  const { value } = await client.encode(topic, { value: blank });
  return Buffer.from(value as Uint8Array).readInt32BE(1);
}

async function runCli(commandLine: string[], stdin = ""): Promise<string> {
  const result = await runInProcess(commandLine, { bootstrap: cluster.bootstrap, stdin });
  if (result.exitCode !== 0) throw new Error(result.stderr);
  return result.stdout;
}

async function callConsole(name: string, input: object): Promise<string> {
  await vi.waitFor(() => expect(consoleCommand.stdout).toContain("\n"), wait);
  const url = new URL(consoleCommand.stdout);
  const secret = url.hash.replace("#secret=", "");
  const response = await fetch(new URL(`api/messages.${name}`, url), {
    method: "POST",
    headers: { Origin: url.origin, "X-Sordini-Console": "1", "X-Sordini-Secret": secret },
    body: JSON.stringify(input),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.text();
}
