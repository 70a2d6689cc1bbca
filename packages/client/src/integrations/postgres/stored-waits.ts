// Implements `PostgresSink.stored` (docs/design/sdk.md#waiting-for-a-sink).

import { backoffMs, quoted, within } from "@sordini/base";
import { partitionName } from "../../cluster/topic-partitions.ts";
import { TimeoutError } from "../../errors.ts";
import { storedPollMs, storedTimeoutMsDefault } from "../../limits.ts";
import * as is from "../../options/option-schemas.ts";
import { checkOptionNames, checkTypes, formatValue, invalid } from "../../options/options.ts";
import { abortable, inSeconds } from "../../retries/waiting.ts";
import { Deadline } from "../../runtime/deadline.ts";
import { realTime } from "../../runtime/real-time.ts";
import type { RecordMetadata } from "../../types/producer.ts";
import { isTransient } from "./failures.ts";
import type { LastRecords } from "./last-records.ts";
import type { OffsetsTable, Row, Source } from "./table.ts";
import type { PostgresConnection, StoredOptions } from "./types.ts";
import { type WatchOptions, watchedRead } from "./watched-transaction.ts";

const optionTypes = { timeoutMs: is.atLeast(1), signal: is.signal };

export interface StoredWaitsOptions<Db extends PostgresConnection> extends WatchOptions<Db> {
  readonly group: string;
  readonly table: OffsetsTable;
  readonly lastRecords: LastRecords;
  readonly findTopicId: (topic: string) => Promise<string>;
  readonly onIdleError: (error: Error) => void;
}

interface Wait extends Source, RecordMetadata {
  readonly outcome: PromiseWithResolvers<void>;
  /** How far the sink is, for the message of a timeout. */
  progress: string;
}

/** The calls that wait for a group's offsets. They share one poll, and so one connection. */
export class StoredWaits<Db extends PostgresConnection> {
  readonly #options: StoredWaitsOptions<Db>;
  readonly #waits = new Set<Wait>();
  /** The latest lookup of each topic's id. A call shares only one that starts after it. */
  readonly #lookups = new Map<string, { id: Promise<string>; hasStarted: boolean }>();
  /** Ends the pause after the current poll. It is null while no call waits. */
  #woken: PromiseWithResolvers<void> | null = null;

  constructor(options: StoredWaitsOptions<Db>) {
    this.#options = options;
  }

  async stored(position: RecordMetadata, options: StoredOptions = {}): Promise<void> {
    checkCall(position, options);
    const { topic, partition, offset } = position;
    const { timeoutMs = storedTimeoutMsDefault, signal } = options;
    signal?.throwIfAborted();
    const outcome = Promise.withResolvers<void>();
    const progress = "No broker has responded";
    const wait = { topic, topicId: "", partition, offset, outcome, progress };
    const deadline = new Deadline(realTime, timeoutMs, () => {
      const message =
        `Group ${quoted(this.#options.group)} has not stored offset ${offset} of ` +
        `${partitionName(wait)} within ${inSeconds(timeoutMs)}. ${wait.progress}.`;
      outcome.reject(new TimeoutError(message, { topic, partition }));
    });
    const failure = outcome.promise.then(() => "");
    try {
      wait.topicId = await abortable(Promise.race([this.#topicIdOf(topic), failure]), signal);
      wait.progress = "PostgreSQL has not responded, or the pool has no free connection";
      this.#waits.add(wait);
      if (this.#woken === null) void this.#pollWhileNeeded();
      else this.wake();
      await abortable(outcome.promise, signal);
    } finally {
      deadline.cancel();
      this.#waits.delete(wait);
    }
  }

  /** Makes the next poll start without a pause. */
  wake(): void {
    this.#woken?.resolve();
  }

  #topicIdOf(topic: string): Promise<string> {
    const latest = this.#lookups.get(topic);
    if (latest?.hasStarted === false) return latest.id;
    const id = Promise.allSettled([latest?.id]).then(() => {
      lookup.hasStarted = true;
      return this.#options.findTopicId(topic);
    });
    const lookup = { id, hasStarted: false };
    this.#lookups.set(topic, lookup);
    return id;
  }

  async #pollWhileNeeded(): Promise<void> {
    const { pool, onIdleError } = this.#options;
    pool.on("error", onIdleError);
    for (let attempt = 1; this.#waits.size > 0; attempt++) {
      const woken = (this.#woken = Promise.withResolvers<void>());
      // A call that begins later needs a later read, because a rebuild may come in between.
      const waits = [...this.#waits];
      try {
        await watchedRead(this.#options, (db) => this.#poll(db, waits));
      } catch (error) {
        for (const wait of waits) {
          if (isTransient(error)) wait.progress = `The last read failed: ${String(error)}`;
          else wait.outcome.reject(error);
        }
      }
      if (await within(realTime, woken.promise, backoffMs(attempt, storedPollMs))) attempt = 0;
    }
    this.#woken = null;
    pool.off("error", onIdleError);
  }

  async #poll(db: Db, waits: readonly Wait[]): Promise<void> {
    const { group, table, lastRecords } = this.#options;
    const byPartition = Map.groupBy(waits, partitionName);
    const rows = await table.rowsIfAny(db, [...new Set(waits.map(({ topic }) => topic))]);
    const rowOf = new Map<string, Row>(rows.map((row) => [partitionName(row), row]));
    for (const [name, ofPartition] of byPartition) {
      const row = rowOf.get(name);
      let isReplaced: boolean | undefined;
      for (const wait of ofPartition) {
        if (row === undefined) {
          wait.progress = `consumer_offsets has no row for it. Run a sink of ${quoted(group)}`;
        } else if ((row.topic_id ?? wait.topicId) !== wait.topicId) wait.progress = otherLog;
        else if (Number(row.next_offset) <= wait.offset) {
          wait.progress = `The next offset that it will store is ${row.next_offset}`;
        } else {
          isReplaced ??=
            lastRecords.appliesTo(wait) && (await lastRecords.isReplaced(db, wait, row));
          if (isReplaced) wait.progress = otherLog;
          else wait.outcome.resolve();
        }
      }
    }
  }
}

const otherLog = "Its stored offset belongs to another topic of that name";

function checkCall(position: RecordMetadata, options: StoredOptions): void {
  checkOptionNames(options, { subject: "stored", known: Object.keys(optionTypes) });
  checkTypes(options, optionTypes);
  const { topic, partition, offset } = position ?? {};
  const isValid = [partition, offset].every((each) => Number.isSafeInteger(each) && each >= 0);
  if (typeof topic === "string" && isValid) return;
  const given = [topic, partition, offset].map(formatValue).join(", ");
  throw invalid(
    "stored needs the topic, partition and offset of a consumed record, or of an awaited send " +
      `without acks: 0, got ${given}`,
  );
}
