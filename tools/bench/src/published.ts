// This file lists the rows that the docs show. One run must measure those in `publishedNames` in
// half an hour.

const typicalWrites = ["json-lz4", "many-waiting", "one-by-one"];

/** The parts of the table of brokers, by title. */
export const brokerSections: Readonly<Record<string, readonly string[]>> = {
  "Without a load": ["failover"],
  "Writing with the defaults: only Sordini syncs": [
    "bulk-rf3",
    "bulk-rf1",
    "small-rf3",
    "wide-rf3",
    ...typicalWrites,
    "steady",
  ],
  "Equal durability: both sync": typicalWrites.map((name) => `${name}-synced`),
  "Equal durability: neither syncs": typicalWrites.map((name) => `${name}-unsynced`),
  "Other work: only Sordini syncs": [
    "replay-wide",
    "replay-tls",
    "replay-paced",
    "replay-tiny",
    "catch-up",
    "move-tiny",
    "commits",
    "transactions",
    "large-records",
  ],
};

/** The parts of the table of `acks=1`. Its rows are measured in a run of their own. */
export const acksOneSections: Readonly<Record<string, readonly string[]>> = {
  "With the defaults: only Sordini waits for its replicas": ["json-lz4-acks1", "one-by-one-acks1"],
  "With `page-cache`: both wait only for the leader": [
    "json-lz4-acks1-unsynced",
    "one-by-one-acks1-unsynced",
  ],
};

/** The other tables of docs/performance.md, by the name of their section. */
export const otherSections = {
  clients: ["clients-consume", "clients-chunks", "clients-handlers", "clients-one-by-one"],
  serdes: [
    "avro-small",
    "avro-large",
    "protobuf-small",
    "protobuf-large",
    "json-id-small",
    "zod-default-small",
    "zod-transform-small",
  ],
  streams: ["streams-aggregate", "streams-join"],
  files: ["files"],
  console: ["console-filter", "console-search"],
} as const;

export const publishedNames: readonly string[] = [
  ...Object.values(brokerSections).flat(),
  ...Object.values(otherSections).flat(),
];
