import { BoundedMap, groupTextLengthMax, utf8Decode } from "@sordini/base";
import { formatJobId, jobIdentityOf, offsetsPerSharePage } from "@sordini/model";
import { toJobHandle } from "../cluster/job-names.ts";
import type { Admin } from "../types/admin.ts";
import type { ConsumedRecord } from "../types/consumer.ts";
import type { DeadJob, HandledJobs } from "../types/jobs.ts";

type Letter = Pick<ConsumedRecord, "topic" | "partition" | "offset" | "headers">;

/**
 * Returns the job that a record of a dead-letter topic names, for `admin.retryJob`, or null if no
 * broker has written the record for a queue. Headers can be forged, so the broker checks the job.
 */
export function deadJobOf(letter: Letter): DeadJob | null {
  const field = (name: string): string => {
    const bytes = letter.headers.getAll(`__dlq.errors.${name}`).at(-1);
    return bytes ? utf8Decode(bytes) : "";
  };
  const queue = { group: field("group"), topic: field("topic") };
  if (queue.group === "" || queue.group.length > groupTextLengthMax) return null;
  if (!/^[\w.-]{1,249}$/.test(queue.topic)) return null;
  if (!/^\d{1,9}$/.test(field("partition")) || !/^\d{1,15}$/.test(field("offset"))) return null;
  const partition = Number(field("partition"));
  const offset = Number(field("offset"));
  const { id } = jobIdentityOf((name) => letter.headers.getAll(name).at(-1));
  const location = formatJobId({ kind: "dead", partition, letter });
  const handle = toJobHandle({ id: location, topicId: null });
  return { queue, id: id ?? `${partition}:${offset}`, handle, partition, offset };
}

const entriesMax = 1_000;

/** Finds the dead letters whose jobs were retried or removed. */
export class HandledLetters {
  readonly #admin: Admin;
  #pages = new BoundedMap<string, HandledJobs>(entriesMax);
  /** One job of each partition of each queue that the letters have named. */
  readonly #origins = new Map<string, DeadJob>();
  #isSordini: boolean | undefined;

  constructor(admin: Admin) {
    this.#admin = admin;
  }

  async has(letter: Letter): Promise<boolean> {
    this.#isSordini ??= await this.#admin.isSordini();
    const job = deadJobOf(letter);
    if (job === null || !this.#isSordini) return false;
    const origin = JSON.stringify([job.queue, job.partition]);
    if (this.#origins.size < entriesMax) this.#origins.set(origin, job);
    const key = `${origin} ${letter.partition} ${pageOf(letter)}`;
    const page = this.#pages.get(key) ?? (await this.#admin.listHandledJobs(job));
    this.#pages.set(key, page);
    return page.letterOffsets.includes(letter.offset);
  }

  /** Call it after joining the redrive's group. Dead jobs change only while that has no member. */
  refresh(): void {
    this.#pages = new BoundedMap(entriesMax);
  }

  /** Makes the queues notice a redrive now, so that their counts agree with it. */
  async updateCounts(): Promise<void> {
    for (const job of this.#origins.values()) await this.#admin.listHandledJobs(job);
  }
}

function pageOf({ offset }: { readonly offset: number }): number {
  return Math.floor(offset / offsetsPerSharePage);
}
