// This file lists the programs that are compared. drivers.ts has the code for each client.

export const workloads = {
  consume: { title: "Consuming", note: "Each record is parsed as JSON" },
  chunks: { title: "Sending 500 at a time", note: "Each call is awaited" },
  handlers: { title: "Sending from 64 handlers", note: "Each awaits one record" },
  "one-by-one": { title: "Sending from one handler", note: "It awaits each record" },
} as const;

export type Workload = keyof typeof workloads;

/** What a program sends or reads, and through which of the SDK's interfaces it consumes. */
export interface Variant {
  readonly value: "json" | "strings" | "bytes";
  readonly isLarge: boolean;
  readonly codec: "none" | "lz4" | "snappy" | "zstd" | "gzip";
  readonly api: "run" | "loop" | "batches";
}

export const usual: Variant = { value: "json", isLarge: false, codec: "none", api: "run" };

const codecs = ["lz4", "snappy", "zstd", "gzip"] as const;
const contents: Record<string, Partial<Variant>> = {
  strings: { value: "strings" },
  bytes: { value: "bytes" },
  ...Object.fromEntries(codecs.map((codec) => [codec, { codec }])),
  large: { isLarge: true },
  ...Object.fromEntries(codecs.map((codec) => [`large-${codec}`, { codec, isLarge: true }])),
};

/** By the end of their names, the rows that differ from a workload's usual one. */
export const variants: Partial<Record<Workload, Record<string, Partial<Variant>>>> = {
  consume: { loop: { api: "loop" }, batches: { api: "batches" }, ...contents },
  chunks: contents,
};

/** Platformatic sends a call as one request, which must fit the broker's limit. */
export function chunkRecordsOf({ isLarge }: Variant): number {
  return isLarge ? 50 : 500;
}

export const handlerCount = 64;

export type ClientName = "sordini" | "kafkajs" | "confluent" | "platformatic";

export interface Program extends Variant {
  readonly workload: Workload;
  readonly client: ClientName;
  readonly isTuned: boolean;
}

/** The workloads for which a client offers a faster setting or API than its natural program's. */
export const tunable: Readonly<Record<ClientName, readonly Workload[]>> = {
  sordini: [],
  kafkajs: ["consume"],
  confluent: ["consume", "chunks", "handlers", "one-by-one"],
  platformatic: ["consume", "handlers"],
};

/** Added to a client's name if it runs with tuned settings, as in "kafkajs, tuned". */
export const tunedSuffix = ", tuned";
