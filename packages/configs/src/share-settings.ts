import type { Millis } from "@sordini/base";
import { type ConfigType, integer } from "./config-types.ts";
import { trimValue } from "./java-syntax.ts";
import { clusterWide } from "./setting-types.ts";

// The broker settings of share groups (KIP-932), and the types of their group configs.

const positive = integer("int", { min: 1 });
const lockDuration = integer("int", { min: 1_000, max: 3_600_000 });
const deliveryCountLimit = integer("int", { min: 1, max: 1_000 });
const recordLocks = integer("int", { min: 1, max: 10_000 });

export const shareSettings = {
  "group.share.session.timeout.ms": clusterWide("45000", {
    type: positive,
    doc: "The coordinator removes a member of a share group that sends no heartbeat for this long.",
  }),
  "group.share.min.session.timeout.ms": minimum("session.timeout.ms", 45_000, positive),
  "group.share.max.session.timeout.ms": maximum("session.timeout.ms", 60_000, positive),
  "group.share.heartbeat.interval.ms": clusterWide("5000", {
    type: positive,
    doc: "How often the members of a share group send heartbeats.",
  }),
  "group.share.min.heartbeat.interval.ms": minimum("heartbeat.interval.ms", 5_000, positive),
  "group.share.max.heartbeat.interval.ms": maximum("heartbeat.interval.ms", 15_000, positive),
  "group.share.record.lock.duration.ms": clusterWide("30000", {
    type: lockDuration,
    doc:
      "How long a member of a share group may hold a record without acknowledging it or renewing " +
      "its lock. The record is then delivered again.",
  }),
  "group.share.min.record.lock.duration.ms": minimum(
    "record.lock.duration.ms",
    1_000,
    lockDuration,
  ),
  "group.share.max.record.lock.duration.ms": maximum(
    "record.lock.duration.ms",
    60_000,
    lockDuration,
  ),
  "group.share.delivery.count.limit": clusterWide("5", {
    type: deliveryCountLimit,
    doc: "How often a share group gets a record before the record is dead-lettered or archived.",
  }),
  "group.share.min.delivery.count.limit": minimum("delivery.count.limit", 1, deliveryCountLimit),
  "group.share.max.delivery.count.limit": maximum(
    "delivery.count.limit",
    1_000,
    deliveryCountLimit,
  ),
  "group.share.partition.max.record.locks": clusterWide("2000", {
    type: recordLocks,
    doc: "The maximum number of records of one partition that a share group may hold at a time.",
  }),
  "group.share.min.partition.max.record.locks": minimum(
    "partition.max.record.locks",
    100,
    recordLocks,
  ),
  "group.share.max.partition.max.record.locks": maximum(
    "partition.max.record.locks",
    4_000,
    recordLocks,
  ),
  "group.share.max.size": clusterWide("200", {
    type: integer("int", { min: 1, max: 1_000 }),
    doc: "The maximum number of members in a share group.",
  }),
  "group.share.max.share.sessions": clusterWide("2000", {
    type: positive,
    doc: "The maximum number of share sessions on a broker. Each member that fetches needs one.",
  }),
  "sordini.queue.retention.delay.ms": clusterWide("604800000", {
    type: integer("long", { min: 0 }),
    doc:
      "How much longer than its retention a topic keeps the unfinished jobs of the groups that " +
      "name it in `sordini.share.queue.topics`. `retention.bytes` is not delayed.",
  }),
} as const;

function minimum(suffix: string, defaultValue: number, type: ConfigType<number>) {
  const doc = `The minimum \`share.${suffix}\` that can be set on a group.`;
  return clusterWide(String(defaultValue), { type, doc });
}

function maximum(suffix: string, defaultValue: number, type: ConfigType<number>) {
  const doc = `The maximum \`share.${suffix}\` that can be set on a group.`;
  return clusterWide(String(defaultValue), { type, doc });
}

const isoDuration = /^P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d*)?)S)?)?$/i;

/** The type of `share.auto.offset.reset`. It parses `by_duration` (KIP-1106) to milliseconds. */
export function offsetReset(): ConfigType<"earliest" | "latest" | Millis> {
  const allowed = "earliest, latest, or by_duration:PnDTnHnMnS, such as by_duration:PT1H";
  return {
    type: "string",
    allowed,
    check(text) {
      const value = trimValue(text);
      if (value === "earliest" || value === "latest") return { value };
      const match = isoDuration.exec(/^by_duration:(.*)$/.exec(value)?.[1] ?? "");
      if (match === null) return { problem: `is not ${allowed}` };
      const unitsMs = [86_400_000, 3_600_000, 60_000, 1_000];
      const sumMs = unitsMs.reduce((sum, ms, index) => sum + ms * Number(match[index + 1] ?? 0), 0);
      return { value: Math.min(Math.round(sumMs), Number.MAX_SAFE_INTEGER) };
    },
  };
}

/** The name of a dead-letter topic (KIP-1191), or null for the empty text. */
export function deadLetterTopicName(): ConfigType<string | null> {
  const allowed = "a topic name that does not start with two underscores, or empty";
  return {
    type: "string",
    allowed,
    check(text) {
      const name = trimValue(text);
      if (!/^(?!__|\.\.?$)[\w.-]{0,249}$/.test(name)) return { problem: `is not ${allowed}` };
      return { value: name === "" ? null : name };
    },
  };
}
