import { api } from "../api.ts";
import { array, bool, bytes, firstPrivateNumber, int16, int32, int64, string } from "../schema.ts";

// The APIs of delayed delivery (docs/design/queues.md#scheduler). One broker coordinates all
// scheduled records of a topic. A client sends its first request to any broker, which either serves
// it or responds with NOT_COORDINATOR and `coordinatorId`. After any other retriable error, the
// client starts over.

const routedResponse = {
  throttleTimeMs: int32({ default: 0 }),
  errorCode: int16(),
  errorMessage: string({ nullable: true, default: null }),
  /** With NOT_COORDINATOR, the broker to which to send the request, or -1 if it is not known. */
  coordinatorId: int32({ default: -1 }),
};

/**
 * Schedules, replaces and cancels records of one topic, in order, and responds after the commit. It
 * needs Write on the topic, and also AlterConfigs to create or change a repeating record.
 *
 * A writer has one request in flight for each topic, and retries it unchanged. The coordinator
 * responds to a retry with the original results, and refuses a lower sequence number. It remembers
 * an idle writer for 15 minutes.
 */
export const alterSchedule = api({
  key: firstPrivateNumber + 4,
  name: "AlterSchedule",
  versions: [0, 0],
  flexibleSince: 0,
  request: {
    topic: string(),
    /** A random id of at most 64 characters. */
    writerId: string(),
    /** Increases with each request that is not a retry. It may have gaps. */
    sequence: int64(),
    timeoutMs: int32(),
    /**
     * True if a restore sends the request, which then needs Alter on the cluster. It must be true
     * while the topic is being restored, and false at any other time.
     */
    isImport: bool({ default: false }),
    /** A request has 1 to 1,000 changes. */
    changes: array({
      /** 1 to 255 characters. */
      id: string(),
      /**
       * - "schedule" stores a record, which replaces the scheduled record with the same id.
       * - "add" does the same, but never replaces a record.
       * - "cancel" removes a record, and "promote" makes it due. Both use only the id.
       * - "remember" makes the id a duplicate until `atMs`. Only a restore may send it.
       */
      action: string({ default: "schedule" }),
      /** How long the id is remembered after the delivery. With 0, no id is looked up either. */
      deduplicateMs: int64({ default: 0 }),
      /** If this is not empty, the record repeats. Only a restore then chooses its due time. */
      cron: string({ default: "" }),
      /** The IANA time zone of `cron`. Empty means UTC. */
      timeZone: string({ default: "" }),
      /** The due time in milliseconds since 1970, or -1 to use `delayMs`. */
      atMs: int64({ default: -1 }),
      /** Counts from the arrival of the request, on the broker's clock. */
      delayMs: int64({ default: 0 }),
      /** With -1, the partition is chosen at delivery, as by Kafka's default partitioner. */
      partition: int32({ default: -1 }),
      key: bytes({ nullable: true, default: null }),
      value: bytes({ nullable: true, default: null }),
      headers: array({ key: string(), value: bytes({ nullable: true }) }, { default: [] }),
    }),
  },
  response: {
    ...routedResponse,
    /** One for each change. Their errors are final. */
    results: array({
      errorCode: int16(),
      errorMessage: string({ nullable: true, default: null }),
      /** True if a record with this id was scheduled, and will now certainly not be delivered. */
      isRemoved: bool(),
      /** True if nothing was stored, because the id is in use. */
      isDuplicate: bool({ default: false }),
      /** True if "promote" has found the record. */
      isPromoted: bool({ default: false }),
    }),
  },
});

/** Counts the scheduled records of one topic. It needs Describe on it, and creates nothing. */
export const describeSchedule = api({
  key: firstPrivateNumber + 5,
  name: "DescribeSchedule",
  versions: [0, 0],
  flexibleSince: 0,
  request: { topic: string() },
  response: {
    ...routedResponse,
    /** All records that have not been delivered yet, including the overdue ones. */
    scheduled: int64({ default: 0 }),
    /** The records whose due time has passed. */
    overdue: int64({ default: 0 }),
    /** The earliest due time, which is in the past if a record is overdue, or -1. */
    nextDueMs: int64({ default: -1 }),
  },
});
