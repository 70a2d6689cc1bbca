import type { Millis, Offset, TopicId } from "@sordini/base";
import { applyRecord, type Job, type Schedule } from "./image.ts";
import type { SchedulerRecord, StoredJob, Timing } from "./records.ts";

/** Collects the records of one plan, and applies each at once. */
export class Draft {
  readonly records: SchedulerRecord[] = [];
  /** The jobs that have entered and left the order of delivery. A moved job does both. */
  readonly added: Job[] = [];
  readonly removed: Job[] = [];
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
    { id, offset = -1 }: { readonly id: string; readonly offset?: Offset },
    value: Extract<SchedulerRecord, { kind: Kind }>["value"],
  ): void {
    const record = { kind, topicId: this.#topicId, id, offset, value } as SchedulerRecord;
    this.schedule = applyRecord(this.schedule, record, this.#baseOffset + this.records.length);
    this.records.push(record);
  }

  addJob(id: string, job: StoredJob): Job {
    const key = { id, offset: this.#baseOffset + this.records.length };
    this.write("job", key, job);
    const added = this.schedule.byId.get(key) as Job;
    this.added.push(added);
    return added;
  }

  removeJob(job: Job): void {
    this.write("job", job, null);
    if (job.nextDueMs !== undefined) this.write("timing", job, null);
    this.removed.push(job);
  }

  /** Moves a job to its next tick, or removes it if that is -1. */
  advance(job: Job, nextDueMs: Millis): void {
    if (nextDueMs < 0) this.removeJob(job);
    else this.setTiming(job, { dueMs: nextDueMs });
  }

  /** Changes the times of a job without writing its content again. */
  setTiming(job: Job, { dueMs = job.dueMs, nextDueMs = -1 }: Partial<Timing>): void {
    this.write("timing", job, { dueMs, nextDueMs });
    if (dueMs === job.dueMs) return;
    this.removed.push(job);
    this.added.push(this.schedule.byId.get(job) as Job);
  }
}
