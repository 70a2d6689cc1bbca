import type { Millis } from "@sordini/base";
import { InvariantViolation } from "./cluster-view.ts";

/** One scheduled record. Several can have the same id, one after the other. */
export interface ScheduledRecord {
  /** The record's value, which is unique in a run. */
  readonly name: string;
  readonly id: string;
  /** The earliest true time at which it may be delivered. */
  readonly dueMs: Millis;
  /** True if the broker computes the due time from a delay. */
  readonly isDelay: boolean;
  readonly deduplicateMs: Millis;
  /** Null if any partition will do. */
  readonly partition: number | null;
}

/** Returns the latest time that a broker may take for the present, also at a delay's start. */
export type LatestTime = (record: Pick<ScheduledRecord, "isDelay" | "deduplicateMs">) => Millis;

/** Checks delayed delivery against the responses to clients. Each id belongs to a single client. */
export class ScheduleHistory {
  readonly #latestMs: LatestTime;
  readonly #sent = new Map<string, ScheduledRecord>();
  /** The latest acknowledged record of each id, unless it has been cancelled. */
  readonly #current = new Map<string, ScheduledRecord>();
  readonly #accepted: ScheduledRecord[] = [];
  readonly #duplicates = new Set<string>();
  readonly #removed = new Set<string>();
  readonly #delivered = new Set<string>();

  constructor(latestMs: LatestTime) {
    this.#latestMs = latestMs;
  }

  /** The acknowledged records that are neither delivered, cancelled nor replaced. */
  get undelivered(): ScheduledRecord[] {
    return this.#accepted.filter(
      ({ name }) => !this.#delivered.has(name) && !this.#removed.has(name),
    );
  }

  onSent(record: ScheduledRecord): void {
    this.#sent.set(record.name, record);
  }

  /** Records the response to a change. `record` is null for a cancellation. */
  onChanged(id: string, record: ScheduledRecord | null, isRemoved: boolean): void {
    const before = this.#current.get(id);
    if (isRemoved) {
      if (before === undefined || this.#delivered.has(before.name)) {
        throw new InvariantViolation("I92", `${id} was removed, but was no longer scheduled`);
      }
      this.#removed.add(before.name);
      this.#current.delete(id);
    } else if (before !== undefined && !this.#mayBeDue(before)) {
      throw new InvariantViolation("I90", `${before.name} is not due, but could not be removed`);
    }
    if (record !== null) this.#accept(record);
  }

  /** Records the response to an "add", which replaces nothing. */
  onAdded(record: ScheduledRecord, isDuplicate: boolean): void {
    const { id, name } = record;
    const before = this.#current.get(id);
    if (isDuplicate) {
      if (before === undefined || this.#delivered.has(name)) {
        throw new InvariantViolation("I121", `${name} was wrongly reported as a duplicate`);
      }
      this.#duplicates.add(name);
    } else if (before && this.#latestMs(before) < before.dueMs + before.deduplicateMs) {
      throw new InvariantViolation("I121", `${name} was accepted too soon after ${before.name}`);
    } else this.#accept(record);
  }

  /** Checks a record that has committed in the topic. */
  onDelivered(name: string, partition: number): void {
    const record = this.#sent.get(name);
    if (record === undefined || (record.partition ?? partition) !== partition) {
      throw new InvariantViolation("I90", `${name} was not scheduled for partition ${partition}`);
    }
    if (!this.#mayBeDue(record)) throw new InvariantViolation("I91", `${name} was delivered early`);
    if (this.#removed.has(name)) {
      throw new InvariantViolation("I92", `${name} was delivered after its confirmed removal`);
    }
    if (this.#duplicates.has(name)) {
      throw new InvariantViolation("I121", `${name} was delivered although it was a duplicate`);
    }
    if (this.#delivered.has(name))
      throw new InvariantViolation("I120", `${name} was appended twice`);
    this.#delivered.add(name);
  }

  #accept(record: ScheduledRecord): void {
    this.#current.set(record.id, record);
    this.#accepted.push(record);
  }

  #mayBeDue(record: ScheduledRecord): boolean {
    return this.#latestMs(record) >= record.dueMs;
  }
}

/** Checks a job that repeats every second in one partition, and that all clients register. */
export class TickHistory {
  lastTickMs: Millis = -Infinity;
  isRegistered = false;
  readonly #latestMs: () => Millis;
  /** A tick is chosen before the previous one is appended, so an outage cannot postpone it. */
  #nextTickMsMax: Millis = Infinity;
  #cancelledMs: Millis = Infinity;

  constructor(latestMs: () => Millis) {
    this.#latestMs = latestMs;
  }

  onCancelled(isRemoved: boolean): void {
    if (this.isRegistered && !isRemoved) {
      throw new InvariantViolation("I122", "the repeating job could not be cancelled");
    }
    this.isRegistered = false;
    this.#cancelledMs = this.#latestMs();
  }

  onTick(tickMs: Millis): void {
    const violation = (text: string) => new InvariantViolation("I122", `tick ${tickMs} ${text}`);
    if (tickMs > this.#latestMs()) throw new InvariantViolation("I91", `tick ${tickMs} was early`);
    if (tickMs % 1_000 !== 0) throw violation("does not match the expression");
    if (tickMs === this.lastTickMs)
      throw new InvariantViolation("I120", `tick ${tickMs} was appended twice`);
    if (tickMs < this.lastTickMs) throw violation(`came after tick ${this.lastTickMs}`);
    if (tickMs > this.#nextTickMsMax) throw violation(`skipped one after ${this.lastTickMs}`);
    if (tickMs > this.#cancelledMs) throw violation("is later than the cancellation");
    this.lastTickMs = tickMs;
    this.#nextTickMsMax = this.#latestMs() + 1_000;
  }
}
