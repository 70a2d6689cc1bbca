import { utf8Encode } from "@sordini/base";
import { jobHeaders, jobIdentityOf } from "@sordini/model";
import type { BatchHeader, RecordView } from "@sordini/records";
import { FetchedRecord, type RecordSource } from "../consumer/record.ts";
import { SerializationError } from "../errors.ts";
import type { AnyRecord } from "../producer/content.ts";
import type { Serde } from "../types/serde.ts";
import type { TopicDefinition } from "../types/topic.ts";

/** Implements `Job`. */
export class FetchedJob extends FetchedRecord {
  readonly id: string;
  readonly tickMs: number | null;
  readonly #batch: BatchHeader;

  constructor(view: RecordView, source: RecordSource) {
    super(view, source);
    const { id, tickMs } = jobIdentityOf((name) => this.headers.getAll(name).at(-1));
    this.id = id ?? `${this.partition}:${this.offset}`;
    this.tickMs = tickMs;
    this.#batch = source.header;
  }

  get batch(): BatchHeader {
    return this.#batch;
  }

  protected override plain(show: (side: "key" | "value") => object): object {
    return { id: this.id, tickMs: this.tickMs, ...super.plain(show) };
  }
}

/**
 * Checks the value of a job that is being added, and removes the headers that identify another job,
 * so that a handler which adds its own job again creates a new one. The producer checks the rest.
 */
export function toNewJob<Added extends AnyRecord>(topic: TopicDefinition, job: Added): Added {
  if (typeof job !== "object" || job === null) return job;
  refuseNull(topic, job);
  const { headers } = job;
  if (typeof headers !== "object" || headers === null) return job;
  const pairs: unknown[] = Symbol.iterator in headers ? [...headers] : Object.entries(headers);
  const own = pairs.filter((pair) => !Array.isArray(pair) || !jobHeaders.has(pair[0]));
  return { ...job, headers: own };
}

/** Applies `toNewJob` lazily, because the jobs may not fit in memory together. */
export function* toNewJobs<Added extends AnyRecord>(topic: TopicDefinition, jobs: Iterable<Added>) {
  for (const job of jobs) yield toNewJob(topic, job);
}

/** Throws SerializationError if a job's value is null, unless the topic's serde allows that. */
export function refuseNull(topic: TopicDefinition, job: { readonly value: unknown }): void {
  // An invalid value throws where the handler reads it, because the handler may use `rawValue`.
  if (!holds(() => job.value === null) || allowsNull(topic.value?.payload ?? topic.value)) return;
  throw new SerializationError(
    "A job's value must not be null. Give the job a value, or give its topic a serde whose " +
      "schema allows null, such as json(schema.nullable()).",
    { topic: topic.name },
  );
}

/** A serde that accepts anything, such as `json<Mail>()`, does not say that its type has null. */
function allowsNull(serde: Serde<unknown> | undefined): boolean {
  if (serde === undefined) return false;
  const encode = (value: unknown): Uint8Array => {
    const encoded = serde.serialize(value);
    return typeof encoded === "string" ? utf8Encode(encoded) : encoded;
  };
  const accepts = (value: unknown) => holds(() => encode(value) instanceof Uint8Array);
  if (!accepts(null) || [0, "", {}].every(accepts)) return false;
  return holds(() => serde.deserialize(encode(null)) === null);
}

/** Evaluates a condition that calls a serde, which refuses a value by throwing. */
function holds(condition: () => boolean): boolean {
  try {
    return condition();
  } catch {
    return false;
  }
}
