import { string, type Topic } from "@sordini/client";
import type { SinkNode, SourceNode } from "../contracts/plan.ts";
import { checkedTime } from "../operators/checks.ts";
import { type AnySerde, decodeTimed, encodeTimed, serializeWith } from "../operators/codecs.ts";
import { labelOf, type Outlet } from "./graph.ts";
import { checkedKeyCodec, checkedSerde, checkedTopic, checkedValueCodec } from "./validation.ts";

export interface RepartitionOptions {
  readonly keySerde?: unknown;
  readonly serde?: unknown;
}

export function addSink(
  input: Outlet,
  topic: Topic,
  { keepsLastOnly }: Pick<SinkNode, "keepsLastOnly">,
): void {
  const { name, key: keySerde, value: valueSerde } = checkedTopic(topic, "to");
  input.graph.add<SinkNode>({
    kind: "sink",
    label: `to "${name}"`,
    inputs: [input.node],
    topicName: name,
    topic: { name, key: passThrough(keySerde), value: passThrough(valueSerde) },
    isRepartition: false,
    keepsLastOnly,
    write: ({ key, value, meta }) => ({
      key: key === null ? null : copied(serializeWith(keySerde, key)),
      value: value === null ? null : copied(serializeWith(valueSerde, value)),
      timestampMs: meta.timeMs,
    }),
  });
}

/** Sends the records of `input` through an internal topic, and returns that topic's source. */
export function addRepartition(input: Outlet, name: string, options?: RepartitionOptions): Outlet {
  const { graph } = input;
  const label = labelOf("keyBy", name);
  const keySerde = checkedSerde(options?.keySerde, `The keySerde of ${label}`) ?? string;
  const keys = checkedKeyCodec([keySerde], label);
  const values = checkedValueCodec(options?.serde, label);
  const topicName = graph.addInternalTopic(name, "repartition");
  graph.add<SinkNode>({
    kind: "sink",
    label,
    inputs: [input.node],
    topicName,
    topic: topicName,
    isRepartition: true,
    keepsLastOnly: false,
    write: ({ key, value, meta }) => ({
      key: copied(keys.serialize(key)),
      value: encodeTimed(values, meta.timeMs, value),
      timestampMs: undefined,
    }),
  });
  const node = graph.add<SourceNode>({
    kind: "source",
    label: `source "${topicName}"`,
    inputs: [],
    topicName,
    topic: { name: topicName, key: keySerde, value: string },
    isRepartition: true,
    requiresKeyPartitioning: false,
    read(record) {
      const { timeMs, value } = decodeTimed(values, String(record.value));
      const meta = { timeMs: checkedTime(timeMs, "The event time in a repartition record") };
      return { key: record.key, value, meta };
    },
  });
  return { graph, node, keySerdes: [keySerde] };
}

/**
 * Returns a serde that passes on the bytes that `serde` has already serialized. It keeps the
 * `preparation`, so the producer still adds a schema id.
 */
function passThrough(serde: AnySerde | undefined): AnySerde {
  return {
    serialize: (bytes) => bytes as Uint8Array | string,
    deserialize: (bytes) => bytes,
    preparation: serde?.preparation,
  };
}

/** Copies bytes, because an output waits for its commit while a serde may reuse its buffer. */
function copied(bytes: Uint8Array | string): Uint8Array | string {
  return typeof bytes === "string" ? bytes : new Uint8Array(bytes);
}
