import { json, string } from "@sordini/client";
import {
  hopping,
  type Sources,
  type Stream,
  session,
  type Table,
  testDriver,
  tumbling,
  type WindowedTable,
} from "@sordini/streams";
import { streamTimeTopology } from "@sordini/streams/internal";
import { callbacksOf } from "./callbacks.ts";
import {
  type Case,
  type CaseNode,
  isTable,
  type Output,
  type SessionWindow,
  type StreamJoin,
  type Text,
  type TimeWindow,
  type Trace,
} from "./cases.ts";

type TextStream = Stream<Text, Text>;
type TextTable = Table<string, string>;
type Windows = WindowedTable<string, string> | WindowedTable<string, number>;

/** The value that a node has emitted, followed by the bounds of its window. */
type Observed = [value: Text, ...window: number[]];

/** Runs a case in `testDriver`. Every node also writes what it emits to a topic of its own. */
export async function runInSordini({ nodes, records }: Case): Promise<Trace> {
  const driver = testDriver(
    streamTimeTopology("oracle", (sources) => {
      const builder = new Builder(sources);
      for (const node of nodes) builder.add(node);
    }),
  );
  const trace = Object.fromEntries(nodes.map(({ id }) => [id, [] as Output[]]));
  for (const [step, [topic, key, value, timestampMs]] of records.entries()) {
    await driver.send(inputTopic(topic), { key, value, timestampMs });
    for (const [id, outputs] of Object.entries(trace)) {
      for (const record of driver.read(outputTopic(id))) {
        const [emitted, ...window] = record.value as Observed;
        outputs.push([step, record.key, emitted, record.timestampMs, ...window]);
      }
    }
  }
  return trace;
}

function inputTopic(id: string) {
  return { name: id, key: string, value: string } as const;
}

function outputTopic(id: string) {
  return { name: `${id}-output`, key: string, value: json<Observed>() } as const;
}

/** Kafka Streams drops a record without a key where Sordini would fail it. */
function withKeys(stream: TextStream): TextStream {
  return stream.filter((_value, key) => key !== null);
}

class Builder {
  readonly #sources: Sources;
  readonly #streams = new Map<string | undefined, TextStream>();
  readonly #tables = new Map<string | undefined, TextTable>();
  readonly #windows = new Map<string, Windows>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  add(node: CaseNode): void {
    if ("emit" in node) return this.#addWindows(node);
    const table = isTable(node) ? this.#table(node) : null;
    const stream = table?.changes() ?? this.#stream(node);
    if (table !== null) this.#tables.set(node.id, table);
    this.#streams.set(node.id, stream);
    stream.map((value): Observed => [value]).to(outputTopic(node.id));
  }

  #inputsOf({ inputs: [first, second] }: CaseNode) {
    return {
      stream: this.#streams.get(first) as TextStream,
      table: this.#tables.get(first) as TextTable,
      otherStream: this.#streams.get(second) as TextStream,
      otherTable: this.#tables.get(second) as TextTable,
    };
  }

  #table(node: CaseNode): TextTable {
    const { stream, table, otherTable } = this.#inputsOf(node);
    const { map, accepts, add, joinOrDelete } = callbacksOf(node);
    switch (node.op) {
      case "table":
        return this.#sources.table(inputTopic(node.id));
      case "toTable":
        return withKeys(stream).toTable(node.id);
      case "tableMap":
        return table.map(map);
      case "tableFilter":
        return table.filter(accepts);
      case "tableJoin":
        if (node.isLeft) return table.leftJoin(otherTable, joinOrDelete);
        return table.join(otherTable, joinOrDelete);
      case "aggregate":
        if (node.aggregator === "count") return withKeys(stream).count(node.id).map(String);
        return withKeys(stream).aggregate<string>(node.id, () => "", add);
      default:
        throw new Error(`The operator ${node.op} does not return a table`);
    }
  }

  #stream(node: CaseNode): TextStream {
    const { stream, table, otherStream, otherTable } = this.#inputsOf(node);
    const { map, accepts, flatMap, newKey, join } = callbacksOf(node);
    switch (node.op) {
      case "stream":
        if (node.tombstones) return this.#sources.stream(inputTopic(node.id), { tombstones: true });
        return this.#sources.stream(inputTopic(node.id));
      case "map":
        return stream.map(map);
      case "filter":
        return stream.filter(accepts);
      case "flatMap":
        return stream.flatMap(flatMap);
      case "mapAsync":
        return stream.mapAsync(async (value, key) => map(value, key));
      case "merge":
        return stream.merge(otherStream);
      case "keyBy":
        return stream
          .filter((value, key) => newKey(value, key) !== null)
          .keyBy(node.id, (value, key) => newKey(value, key) as string);
      case "changes":
        return table.changes();
      case "streamTableJoin":
        return node.isLeft ? stream.leftJoin(otherTable, join) : stream.join(otherTable, join);
      case "streamJoin":
        return this.#streamJoin(node);
      default:
        throw new Error(`The operator ${node.op} does not return a stream`);
    }
  }

  #streamJoin(node: CaseNode & StreamJoin): TextStream {
    const { stream, otherStream } = this.#inputsOf(node);
    const { join } = callbacksOf(node);
    const { id: name, beforeMs: before, afterMs: after, graceMs } = node;
    const options = { name, withinMs: before === after ? before : { before, after }, graceMs };
    if (node.isLeft) return stream.leftJoin(otherStream, join, options);
    return stream.join(otherStream, join, options);
  }

  #addWindows(node: CaseNode & (TimeWindow | SessionWindow)): void {
    const { id, emit, ...definition } = node;
    const table = this.#windows.get(JSON.stringify(definition)) ?? this.#aggregateWindows(node);
    this.#windows.set(JSON.stringify(definition), table);
    const results = (table as WindowedTable<string, string | number>)[emit]();
    const stream = results.map((value) => (value === null ? null : String(value)));
    this.#streams.set(id, stream);
    stream
      .map((value, _key, { startMs, endMs }): Observed => [value, startMs, endMs])
      .to(outputTopic(id));
  }

  #aggregateWindows(node: CaseNode & (TimeWindow | SessionWindow)): Windows {
    const stream = withKeys(this.#inputsOf(node).stream);
    const { add, merge } = callbacksOf(node);
    const { id, aggregator, graceMs } = node;
    if (node.op === "sessionWindow") {
      const sessions = stream.window(session({ gapMs: node.gapMs, graceMs }));
      if (aggregator === "count") return sessions.count(id);
      return sessions.aggregate<string>(id, () => "", add, { merge });
    }
    const { sizeMs, advanceMs } = node;
    const windows = stream.window(
      advanceMs === sizeMs
        ? tumbling({ sizeMs, graceMs })
        : hopping({ sizeMs, advanceMs, graceMs }),
    );
    if (aggregator === "count") return windows.count(id);
    return windows.aggregate<string>(id, () => "", add);
  }
}
