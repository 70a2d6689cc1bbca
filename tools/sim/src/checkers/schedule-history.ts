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
  /** Null if any partition will do. */
  readonly partition: number | null;
}

/** Checks delayed delivery against the responses to clients. Each id belongs to a single client. */
export class ScheduleHistory {
  readonly #mayBeDue: (record: ScheduledRecord) => boolean;
  readonly #sent = new Map<string, ScheduledRecord>();
  /** The latest acknowledged record of each id, unless it has been cancelled. */
  readonly #current = new Map<string, ScheduledRecord>();
  readonly #removed = new Set<string>();
  readonly #delivered = new Set<string>();

  constructor(mayBeDue: (record: ScheduledRecord) => boolean) {
    this.#mayBeDue = mayBeDue;
  }

  /** The acknowledged records that are neither delivered, cancelled nor replaced. */
  get undelivered(): ScheduledRecord[] {
    return [...this.#current.values()].filter(({ name }) => !this.#delivered.has(name));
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
    if (record !== null) this.#current.set(id, record);
  }

  /** Checks a record that has committed in the topic. Duplicates are allowed. */
  onDelivered(name: string, partition: number): void {
    const record = this.#sent.get(name);
    if (record === undefined || (record.partition ?? partition) !== partition) {
      throw new InvariantViolation("I90", `${name} was not scheduled for partition ${partition}`);
    }
    if (!this.#mayBeDue(record)) throw new InvariantViolation("I91", `${name} was delivered early`);
    if (this.#removed.has(name)) {
      throw new InvariantViolation("I92", `${name} was delivered after its confirmed removal`);
    }
    this.#delivered.add(name);
  }
}
