// This file defines the work of a broker other than taking fresh records.

import type { Row } from "../../measuring/row.ts";
import { type Load, loadRow, warmUpOf } from "./load-row.ts";
import { fanOut, manyWaiting } from "./writes.ts";

/** Only one of these records fits into a batch. */
const tiny = { partitions: 48, recordBytes: 300, batchBytes: 512, fillRecords: 300_000 };
const large = { partitions: 3, recordBytes: 1024, batchBytes: 256 << 10, fillRecords: 200_000 };
const wide = { ...large, mode: "replay-wide", clients: 3, partitions: 48, batchBytes: 16 << 10 };
const narrow = { mode: "replay", clients: 4 };
const light = { partitions: 12, recordBytes: 10, batchBytes: 512 };

const replay = { unit: "MB", hasBystander: true, turnSeconds: 0.6 };
const move = { unit: "MB", hasBystander: true, replicas: 1 };
const closedLoop = { hasBystander: true, turnSeconds: 1.2 };

const replays: readonly Load[] = [
  { ...replay, name: "replay-wide", title: "An ordinary replay", work: wide },
  { ...replay, name: "replay-tls", title: "A replay with TLS", work: wide, usesTls: true },
  {
    ...replay,
    name: "replay-paced",
    title: "A replay with TLS, held to 100 MB/s",
    work: { ...wide, bytesPerS: 100e6 },
    usesTls: true,
  },
  {
    ...replay,
    name: "replay-tiny",
    title: "Replaying tiny batches",
    work: { ...narrow, ...tiny },
    target: 0.8,
  },
];

const replayLarge: Load = {
  ...replay,
  name: "replay-large",
  title: "Replaying large batches",
  work: { ...narrow, ...large },
};

const others: readonly Load[] = [
  replayLarge,
  {
    ...replay,
    name: "replay-tiny-rc",
    title: "Replaying tiny batches with read_committed",
    work: { ...narrow, ...tiny, readsCommitted: true },
    target: 0.8,
  },
  {
    name: "catch-up",
    title: "Reading a backlog from the disk",
    work: { ...large, mode: "catch-up", fillRecords: 1_000_000, recordsPerS: 10_000 },
    unit: "MB",
    target: 1.5,
  },
  {
    ...move,
    name: "move-tiny",
    title: "Moving tiny batches",
    work: { ...tiny, mode: "move" },
    target: 1,
  },
  {
    ...move,
    name: "move-large",
    title: "Moving large batches",
    work: { ...large, mode: "move", fillRecords: 500_000 },
  },
  {
    ...move,
    name: "compaction",
    title: "Compaction",
    work: {
      mode: "compaction",
      partitions: 1,
      recordBytes: 50,
      batchBytes: 16 << 10,
      fillRecords: 4_000_000,
    },
    unit: "records",
    segmentBytes: 16_000_000,
    config: { "min.cleanable.dirty.ratio": "0.01" },
    target: 1,
  },
  {
    ...closedLoop,
    name: "lag-exporter",
    title: "Monitoring 1,000 partitions",
    work: { ...light, mode: "lag-exporter", partitions: 1000, clients: 2 },
    unit: "scrapes",
    replicas: 1,
    target: 1.2,
  },
  {
    ...closedLoop,
    name: "commits",
    title: "Offset commits",
    work: { ...light, mode: "commits", clients: 64 },
    unit: "commits",
    target: 1.2,
  },
  {
    ...closedLoop,
    name: "connections",
    title: "Short-lived producers",
    work: { ...light, mode: "connections", partitions: 3, clients: 8 },
    unit: "clients",
    target: 1.2,
  },
  {
    ...closedLoop,
    name: "transactions",
    title: "Transactions",
    work: { ...light, mode: "transactions", clients: 32 },
    unit: "transactions",
  },
  {
    ...closedLoop,
    name: "large-records",
    title: "Records of 5 MB",
    work: { mode: "large-records", partitions: 3, recordBytes: 5e6, batchBytes: 9e6, clients: 3 },
    unit: "MB",
    config: { "max.message.bytes": "10000000" },
  },
  {
    name: "idle-consumers",
    title: "Serving 500 idle consumers",
    work: { ...light, mode: "idle-consumers", partitions: 30, clients: 500 },
    unit: "consumers",
    turnSeconds: 1.2,
  },
];

/** A reduced backlog is read too quickly to warm anything up, and idle consumers do too little. */
const standIns: Readonly<Record<string, Load>> = {
  "catch-up": replayLarge,
  "idle-consumers": fanOut,
};

export const otherWorkRows: readonly Row[] = Object.entries({
  replays,
  "other-work": others,
}).flatMap(([group, loads]) =>
  loads.map((load) => {
    // A bystander sends too few records to warm up the code that handles them.
    const warmUps = [standIns[load.name] ?? load, manyWaiting].map(warmUpOf);
    return loadRow(load, ["brokers", group], warmUps);
  }),
);
