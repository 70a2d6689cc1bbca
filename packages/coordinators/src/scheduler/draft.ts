import type { Offset, TopicId } from "@sordini/base";
import { applyRecord, type Schedule } from "./image.ts";
import type { SchedulerRecord } from "./records.ts";

/** Collects the records of one plan, and applies each at once. */
export class Draft {
  readonly records: SchedulerRecord[] = [];
  schedule: Schedule;
  readonly #topicId: TopicId;
  readonly #baseOffset: Offset;

  constructor(topicId: TopicId, schedule: Schedule, baseOffset: Offset) {
    this.schedule = schedule;
    this.#topicId = topicId;
    this.#baseOffset = baseOffset;
  }

  /** Writes a record, or with a null value a tombstone. */
  write<Kind extends SchedulerRecord["kind"]>(
    kind: Kind,
    id: string,
    value: Extract<SchedulerRecord, { kind: Kind }>["value"],
  ): void {
    const record = { kind, topicId: this.#topicId, id, value } as SchedulerRecord;
    this.schedule = applyRecord(this.schedule, record, this.#baseOffset + this.records.length);
    this.records.push(record);
  }
}
