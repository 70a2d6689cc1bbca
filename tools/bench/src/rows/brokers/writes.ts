// This file defines the loads in which producers write fresh records.

import type { Row } from "../../measuring/row.ts";
import { type Load, loadRow, warmUpOf } from "./load-row.ts";

const large = { mode: "bulk", partitions: 3, recordBytes: 1024, batchBytes: 256 << 10 };
const small = { mode: "bulk", partitions: 12, recordBytes: 100, batchBytes: 16 << 10 };
const json = { mode: "bulk", partitions: 12, recordBytes: 300, batchBytes: 64 << 10 };
const latency = { unit: "records", turnSeconds: 1.2 };

export const bulk: Load = {
  name: "bulk-rf3",
  title: "Large batches",
  work: large,
  unit: "MB",
  target: 1.4,
};

const jsonLz4: Load = {
  name: "json-lz4",
  title: "Batches of JSON with LZ4",
  work: { ...json, codec: "lz4" },
  unit: "records",
};

export const manyWaiting: Load = {
  name: "many-waiting",
  title: "Single records, 64 producers",
  work: { ...small, mode: "waiting", clients: 64 },
  unit: "records",
};

const oneByOne: Load = {
  name: "one-by-one",
  title: "Single records, 1 producer",
  work: { ...small, mode: "waiting", partitions: 1 },
  unit: "records",
};

export const steady: Load = {
  ...latency,
  name: "steady",
  title: "End-to-end latency at 10,000 records/s",
  work: { ...large, mode: "steady", recordsPerS: 10_000, consumers: 1 },
  target: 1.5,
};

export const fanOut: Load = {
  ...latency,
  name: "fan-out",
  title: "End-to-end latency with 50 consumers",
  work: { ...steady.work, partitions: 6, batchBytes: 16 << 10, recordsPerS: 1000, consumers: 50 },
  target: 0.3,
};

const writes: readonly Load[] = [
  bulk,
  { name: "small-rf3", title: "Batches of small records", work: small, unit: "records", target: 1 },
  { ...jsonLz4, target: 1 },
  { ...manyWaiting, target: 1 },
  { ...oneByOne, target: 0.75 },
];

const moreWrites: readonly Load[] = [
  { ...bulk, name: "bulk-rf1", title: "Large batches, one replica", replicas: 1, target: 1.8 },
  {
    ...bulk,
    name: "wide-rf3",
    title: "Batches to 1,000 partitions",
    work: { ...large, partitions: 1000, batchBytes: 16 << 10 },
    target: 2,
  },
  ...(["snappy", "zstd"] as const).map((codec) => ({
    ...jsonLz4,
    name: `json-${codec}`,
    title: `Batches of JSON with ${codec}`,
    work: { ...json, codec },
    target: { snappy: 1.3, zstd: 1.1 }[codec],
  })),
  { ...jsonLz4, name: "json-tls", title: "Batches of JSON with LZ4, over TLS", usesTls: true },
];

const latencies: readonly Load[] = [
  steady,
  {
    ...latency,
    name: "services",
    title: "End-to-end latency with 4 producers and 3 consumers",
    work: {
      ...fanOut.work,
      partitions: 48,
      recordBytes: 300,
      codec: "zstd",
      clients: 4,
      consumers: 3,
    },
    target: 0.3,
  },
  fanOut,
];

const typical = [jsonLz4, manyWaiting, oneByOne];

const equalDurability: readonly Load[] = [
  ...typical.map((load) => ({
    ...load,
    name: `${load.name}-synced`,
    kafkaConfig: { "flush.messages": "1" },
  })),
  ...typical.map((load) => ({
    ...load,
    name: `${load.name}-unsynced`,
    sordiniConfig: { "sordini.durability": "page-cache" },
  })),
];

const withAcksOne = [jsonLz4, oneByOne].map((load) => ({
  ...load,
  name: `${load.name}-acks1`,
  work: { ...load.work, acksOne: true },
}));

const acksOne: readonly Load[] = [
  ...withAcksOne,
  ...withAcksOne.map((load) => ({
    ...load,
    name: `${load.name}-unsynced`,
    sordiniConfig: { "sordini.durability": "page-cache" },
  })),
];

export const writeRows: readonly Row[] = Object.entries({
  writes,
  "more-writes": moreWrites,
  latencies,
  durability: equalDurability,
  "acks-one": acksOne,
}).flatMap(([group, loads]) =>
  loads.map((load) => loadRow(load, ["brokers", group], [warmUpOf(load)])),
);
