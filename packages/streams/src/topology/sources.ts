import { string, type Topic } from "@sordini/client";
import type { Message } from "../contracts/operator.ts";
import type { InputRecord, PlanNode, SourceNode } from "../contracts/plan.ts";
import { checkedTime, checkSynchronous } from "../operators/checks.ts";
import type { AnySerde } from "../operators/codecs.ts";
import { filterMessages } from "../operators/stateless.ts";
import { addOperator, type Graph, type Outlet } from "./graph.ts";
import { addLatestTable, StreamBuilder } from "./stream.ts";
import type { TableBuilder } from "./table.ts";
import { checkedTopic, checkFunction, invalidTopology } from "./validation.ts";

type TimeExtractor = (value: unknown, record: InputRecord) => unknown;

export interface AnySourceOptions {
  readonly time?: TimeExtractor;
  readonly tombstones?: boolean;
  readonly name?: string;
  readonly serde?: unknown;
}

/** How a topic is read. All streams and tables of one topic must agree on it. */
interface Decoding {
  readonly key: AnySerde;
  readonly value: AnySerde | undefined;
  readonly time: TimeExtractor | undefined;
}

const timeResultSubject = "The result of the time callback";

/** The only source of a topic, which all of its streams and tables share. */
class SharedSource {
  readonly outlet: Outlet;
  readonly topicName: string;
  readonly decoding: Decoding;
  readonly tables = new Map<string, { readonly serde: unknown; readonly table: TableBuilder }>();
  /** The nodes that hide tombstones from the streams that have not asked for them. */
  readonly tombstoneFilters: PlanNode[] = [];
  readsTombstones = false;

  constructor(graph: Graph, name: string, decoding: Decoding) {
    const { key, value } = decoding;
    const node = graph.add<SourceNode>({
      kind: "source",
      label: `source "${name}"`,
      inputs: [],
      topicName: name,
      topic: value === undefined ? { name, key } : { name, key, value },
      isRepartition: false,
      requiresKeyPartitioning: false,
      read: (record) => this.#read(record),
    });
    this.outlet = { graph, node, keySerdes: [key] };
    this.topicName = name;
    this.decoding = decoding;
  }

  #read(record: InputRecord): Message | null {
    const { value } = record;
    if (value === null && !this.readsTombstones) return null;
    const { time } = this.decoding;
    const timeMs =
      time === undefined
        ? checkedTime(record.timestampMs, "The record's timestamp")
        : checkedTime(checkSynchronous(time(value, record), "time"), timeResultSubject);
    return { key: record.key, value, meta: { timeMs } };
  }
}

/** Implements `Sources`. */
export class SourceBuilder {
  readonly #graph: Graph;
  readonly #sources = new Map<string, SharedSource>();

  constructor(graph: Graph) {
    this.#graph = graph;
  }

  stream(topic: Topic, options?: AnySourceOptions): StreamBuilder {
    const source = this.#sourceOf(topic, options, "stream");
    if (options?.tombstones === true) {
      source.readsTombstones = true;
      return new StreamBuilder(source.outlet);
    }
    const create = filterMessages(({ value }) => value !== null);
    const filtered = addOperator([source.outlet], { label: "skip tombstones", create });
    source.tombstoneFilters.push(filtered.node);
    return new StreamBuilder(filtered);
  }

  table(topic: Topic, options?: AnySourceOptions): TableBuilder {
    const source = this.#sourceOf(topic, options, "table");
    const name = options?.name ?? source.topicName;
    const serde = options?.serde;
    const existing = source.tables.get(name);
    if (existing !== undefined && existing.serde === serde) return existing.table;
    const table = addLatestTable(source.outlet, { operator: "table", name, serde });
    source.tables.set(name, { serde, table });
    source.readsTombstones = true;
    return table;
  }

  /** Completes the sources, now that all of their uses are known, and returns those of tables. */
  finish(): Set<PlanNode> {
    const tableSources = new Set<PlanNode>();
    for (const source of this.#sources.values()) {
      if (source.tables.size > 0) tableSources.add(source.outlet.node);
      if (source.readsTombstones) continue;
      for (const filter of source.tombstoneFilters) this.#graph.bypass(filter);
    }
    return tableSources;
  }

  #sourceOf(topic: Topic, options: AnySourceOptions | undefined, operator: string): SharedSource {
    this.#graph.checkOpen();
    const { name, key = string, value } = checkedTopic(topic, operator);
    const time = options?.time;
    if (time !== undefined) checkFunction(time, `The time option of the topic "${name}"`);
    const decoding = { key, value, time };
    const source = this.#sources.get(name) ?? new SharedSource(this.#graph, name, decoding);
    this.#sources.set(name, source);
    if (source.decoding.key !== key || source.decoding.value !== value) {
      throw invalidTopology(
        `The topic "${name}" is read twice with different serdes. ` +
          "Define the topic once, and use that definition in both places.",
      );
    }
    if (source.decoding.time !== time) {
      throw invalidTopology(
        `The topic "${name}" is read twice with different time options. ` +
          "A record has one event time, so pass the same function in both places.",
      );
    }
    return source;
  }
}
