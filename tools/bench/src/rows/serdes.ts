// This file times each serde beside the library that a user would call instead. Both sides start
// from bytes or end with them, and leave out the five bytes of the schema id.

import type * as Sdk from "@sordini/client";
import type * as Avro from "@sordini/client/avro";
import type * as Protobuf from "@sordini/client/protobuf";
import { z } from "zod";
import { ownCpuSeconds } from "../measuring/processes.ts";
import type { Bench, Figures, Row, Samples } from "../measuring/row.ts";
import { takeTurns, totalOf } from "../measuring/turns.ts";
import { installPackages } from "../systems/packages.ts";
import { requireIn } from "../systems/versions.ts";
import { basketAt, lineAt } from "./sample-records.ts";

interface Codec {
  serialize(value: object): Uint8Array | string;
  deserialize(bytes: Buffer): unknown;
}

type Size = "small" | "large";

interface Format {
  readonly name: string;
  readonly title: string;
  readonly peer: string;
  /** The most that encoding and decoding may take, as multiples of the peer's time. */
  readonly targets: Partial<Record<Size, readonly [encode: number, decode: number]>>;
  readonly edit?: (value: object) => object;
  /** Returns the serde. `load` loads the modules of one version of Sordini. */
  ours(size: Size, load: NodeJS.Require): object;
  theirs(size: Size): Promise<Codec>;
}

const peers = { avsc: "5.7.9", protobufjs: "8.8.1" };
const loadPeers = () => installPackages(Object.entries(peers).map((peer) => peer.join("@")));

const avroTypes = {
  id: "string",
  customer: "string",
  cents: "int",
  weight: "double",
  paid: "boolean",
  city: "string",
  note: "string",
  count: "int",
};

const proto = `syntax = "proto3";
message small {
  string id = 1; string customer = 2; int32 cents = 3; double weight = 4;
  bool paid = 5; string city = 6; string note = 7; int32 count = 8;
}
message Address { string street = 1; string city = 2; }
message large { string id = 1; Address address = 2; repeated small lines = 3; }`;

const [text, number] = [z.string(), z.number()];
const zodLine = z.object({
  id: text,
  customer: text,
  cents: number,
  weight: number,
  paid: z.boolean(),
  city: text,
  note: text,
  count: number,
});

const formats: readonly Format[] = [
  avroFormat({ name: "avro", title: "Avro" }, (type) => type),
  avroFormat({ name: "avro-nullable", title: "Avro with nullable fields" }, (type) => [
    "null",
    type,
  ]),
  {
    name: "protobuf",
    title: "Protobuf",
    peer: "protobufjs",
    targets: { small: [1.5, 1.5], large: [1, 1] },
    ours: (messageName, load) =>
      (load("@sordini/client/protobuf") as typeof Protobuf).protobuf(proto, { messageName }),
    async theirs(size) {
      const type = (await loadPeers())("protobufjs").parse(proto).root.lookupType(size);
      return {
        serialize: (value) => type.encode(value).finish(),
        deserialize: (bytes) => type.decode(bytes),
      };
    },
  },
  {
    name: "json-id",
    title: "JSON with a 64-bit id",
    peer: "plain JSON",
    targets: { small: [3.5, 3.5], large: [3.5, 3.5] },
    edit: (value) => ({ ...value, id: 2n ** 60n + 1n }),
    ours: (_, load) => (load("@sordini/client") as typeof Sdk).json(),
    // Plain JSON rounds the id.
    theirs: async () => ({
      serialize: (value: { id: bigint }) => JSON.stringify({ ...value, id: Number(value.id) }),
      deserialize: (bytes) => JSON.parse(bytes.toString()),
    }),
  },
  zodFormat("default", zodLine.extend({ currency: text.default("EUR") })),
  zodFormat("transform", zodLine.extend({ city: text.toUpperCase() })),
];

function avroFormat(
  names: Pick<Format, "name" | "title">,
  wrap: (type: string) => unknown,
): Format {
  const recordOf = (name: string, types: object) => {
    const fields = Object.entries(types).map(([field, type]) => ({ name: field, type }));
    return { type: "record", name, fields };
  };
  const types = Object.entries(avroTypes).map(([field, type]) => [field, wrap(type)]);
  const small = recordOf("Line", Object.fromEntries(types));
  const address = recordOf("Address", { street: "string", city: "string" });
  const large = recordOf("Basket", {
    id: "string",
    address,
    lines: { type: "array", items: small },
  });
  const schemas = { small, large };
  return {
    ...names,
    peer: "avsc",
    targets: { small: [1.5, 1.7], large: [1.5, 1.7] },
    ours: (size, load) => (load("@sordini/client/avro") as typeof Avro).avro(schemas[size]),
    async theirs(size) {
      const type = (await loadPeers())("avsc").Type.forSchema(schemas[size]);
      return {
        serialize: (value) => type.toBuffer(value),
        deserialize: (bytes) => type.fromBuffer(bytes),
      };
    },
  };
}

function zodFormat(feature: string, small: z.ZodType): Format {
  const address = z.object({ street: text, city: text });
  const schemas = { small, large: z.object({ id: text, address, lines: z.array(small) }) };
  return {
    name: `zod-${feature}`,
    title: `Zod with a ${feature}`,
    peer: "Zod and JSON",
    targets: { small: [2.5, 2.5], large: [2.5, 2.5] },
    ours: (size, load) => (load("@sordini/client") as typeof Sdk).json(schemas[size]),
    theirs: async (size) => ({
      serialize: (value) => JSON.stringify(schemas[size].parse(value)),
      deserialize: (bytes) => schemas[size].parse(JSON.parse(bytes.toString())),
    }),
  };
}

export const serdeRows: readonly Row[] = formats.flatMap((format) =>
  (["small", "large"] as const).map((size): Row => {
    const metricOf = (label: string, target: number | undefined) => {
      const targets = target === undefined ? {} : { [format.peer]: target };
      return { label, unit: "CPU µs", better: "lower", targets } as const;
    };
    const [encode, decode] = format.targets[size] ?? [];
    return {
      name: `${format.name}-${size}`,
      title: `${format.title}, ${size === "small" ? "150 B" : "5 kB"}`,
      groups: ["serdes"],
      peers,
      metrics: { encodeUs: metricOf("encode", encode), decodeUs: metricOf("decode", decode) },
      seconds: ({ versions, settings }) => ((versions.length + 1) * settings.seconds) / 4,
      measure: (bench) => measure(format, size, bench),
    };
  }),
);

async function measure(format: Format, size: Size, bench: Bench): Promise<Samples> {
  const codecs = new Map<string, Codec>();
  for (const version of bench.versions) {
    // A serde with a registry has a `payload`, which does the same without the schema id.
    const serde = format.ours(size, await requireIn(version)) as Codec & { payload?: Codec };
    codecs.set(version.side, serde.payload ?? serde);
  }
  codecs.set(format.peer, await format.theirs(size));
  const [length, valueAt] = size === "small" ? [200, lineAt] : [10, basketAt];
  const plain = Array.from({ length }, (_, index): object => valueAt(index));
  const values = plain.map((value) => format.edit?.(value) ?? value);
  const contenders = Array.from(codecs, ([side, codec]) => {
    const encode = (value: object): Uint8Array => {
      const data = codec.serialize(value);
      return typeof data === "string" ? Buffer.from(data) : data;
    };
    const encoded = values.map((value) => Buffer.from(encode(value)));
    const turn = async (seconds: number) => ({
      encodeUs: costOf(() => values.map(encode), seconds / 2),
      decodeUs: costOf(() => encoded.map((bytes) => codec.deserialize(bytes)), seconds / 2),
    });
    return { side, turn };
  });
  const figuresOf = (turns: readonly Record<"encodeUs" | "decodeUs", number>[]): Figures => ({
    encodeUs: totalOf(turns, "encodeUs") / turns.length,
    decodeUs: totalOf(turns, "decodeUs") / turns.length,
  });
  // A call takes microseconds, so a fraction of the usual time is enough.
  const { samples, seconds } = bench.settings;
  const times = { seconds: seconds / 6, leadInSeconds: seconds / 12, turnSeconds: 0.04 };
  return takeTurns(contenders, { ...times, samples, figuresOf });
}

/** Repeats `work` for about this long, and returns the CPU µs for each of its results. */
function costOf(work: () => readonly unknown[], seconds: number): number {
  const [cpuBefore, endMs] = [ownCpuSeconds(), performance.now() + seconds * 1000];
  let calls = 0;
  do calls += work().length;
  while (performance.now() < endMs);
  return ((ownCpuSeconds() - cpuBefore) * 1e6) / calls;
}
