import { json, type NewTopic, string } from "@sordini/client";
import { deadTopic, jobsTopic } from "../workloads/queues/jobs.ts";

/** The records of each key are numbered from 0, so a reader knows which one must come next. */
export interface Numbered {
  readonly number: number;
  readonly content?: string;
}

export const numbered = (name: string) => ({ name, key: string, value: json<Numbered>() }) as const;
export type NumberedTopic = ReturnType<typeof numbered>;

export const payments = numbered("payments");
export const receipts = numbered("receipts");
export const recent = numbered("recent");
export const totals = numbered("totals");
export const windows = numbered("windows");
export const clicks = numbered("clicks");
export const visits = numbered("visits");

const tiered = { "remote.storage.enable": "true", "local.retention.ms": "5000" };
// The lag keeps the cleaner from applying a tombstone that is beyond the end of a running read.
const compacted = { "cleanup.policy": "compact", "min.compaction.lag.ms": "30000" };
// The app's event times are small numbers, by which its results would expire at once.
const results = { "message.timestamp.type": "LogAppendTime" };

export const topics = [
  { name: payments.name, partitions: 2 },
  { name: receipts.name, partitions: 1, config: tiered },
  { name: recent.name, partitions: 1, config: compacted },
  { name: totals.name, partitions: 1, config: results },
  { name: windows.name, partitions: 1, config: results },
  { name: clicks.name, partitions: 1, config: tiered },
  { name: visits.name, partitions: 1 },
  { name: jobsTopic.name, partitions: 2 },
  { name: deadTopic.name, partitions: 1 },
] satisfies NewTopic[];
