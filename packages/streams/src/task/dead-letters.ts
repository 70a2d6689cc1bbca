import { inspect } from "node:util";
import { type Bytes, deadLetterOf } from "@sordini/client";
import {
  deadLetterHeaders,
  deadLetterPrefix,
  deadLetterStackHeader,
  describeError,
} from "@sordini/model";
import { type DeadLetter, originIdOf, type WriteLimit } from "../contracts/task.ts";

export interface DeadLetterRecord {
  readonly key: Bytes | null;
  readonly value: Bytes | null;
  readonly headers: readonly (readonly [name: string, value: Bytes | null])[];
}

export interface DeadLetterTarget {
  /** The app's name. */
  readonly group: string;
  /** Tells the app from what it was before a reset. */
  readonly incarnation?: string | undefined;
  /** The partition of the task in which the record has failed. */
  readonly partition: number;
  /** The limit of the dead-letter topic. */
  readonly limit: WriteLimit;
}

/**
 * Returns the most complete form of a dead letter that its topic accepts. A key that names the
 * record's position is added if the topic needs one. A letter that is too large loses its stack
 * first, and then has only that key, its trace and the reason.
 */
export function deadLetterRecordOf(letter: DeadLetter, target: DeadLetterTarget): DeadLetterRecord {
  const { partition, limit } = target;
  const origin = originIdOf(letter.origin);
  const fits = (record: DeadLetterRecord) => limit.check(record, origin, partition) === null;
  const { own, added, ...content } = partsOf(letter, target);
  const withoutStack = added.filter(([name]) => name !== deadLetterStackHeader);
  const key =
    origin.kind === "record"
      ? `${origin.topic}-${partition}@${origin.offset}`
      : `${origin.store}-${partition}${origin.key.slice(0, 64).toWellFormed()}`;
  for (const details of [added, withoutStack]) {
    const complete = { ...content, headers: [...own, ...details] };
    if (fits(complete)) return complete;
    const headers = [...complete.headers, ...deadLetterHeaders({ keyless: "true" })];
    const keyed = { ...complete, key, headers };
    if (complete.key === null && fits(keyed)) return keyed;
  }

  // The value is not null, because a compacted topic would delete a tombstone.
  const bare = { key, value: "", headers: deadLetterHeaders({ omitted: "true" }) };
  for (const length of [Infinity, 80]) {
    const details = [...own.filter(isTraceParent), ...withoutStack].map(
      ([name, text]) => [name, shortened(text, length)] as const,
    );
    const reference = { ...bare, headers: [...details, ...bare.headers] };
    if (fits(reference)) return reference;
  }
  return bare;
}

/** A store entry has no source topic, so its headers name the store instead. */
function partsOf(letter: DeadLetter, { group, incarnation }: DeadLetterTarget) {
  const { origin, node: failed, error, isReplayed } = letter;
  const node = failed.label;
  if (origin.kind === "entry") {
    const { name, message, stack } = describeError(error, inspect);
    const fields = { store: origin.store, group, error: name, message, stack, node };
    // Other headers describe the record and not the entry, and could make a redrive send it.
    const own = [...(letter.headers ?? [])].filter(isTraceParent);
    return { key: origin.key, value: origin.value, own, added: deadLetterHeaders(fields) };
  }
  const { key, value, headers } = deadLetterOf(origin.record, { group, error }) as DeadLetterRecord;
  const own = headers.filter(([name]) => !name.startsWith(deadLetterPrefix));
  // A redrive would give the record to the other stores again. It skips a letter without a topic.
  const added = headers.slice(own.length).map(([name, text]) => {
    const isHidden = isReplayed && name === `${deadLetterPrefix}topic`;
    return [isHidden ? `${deadLetterPrefix}replayed-topic` : name, text] as const;
  });
  const ofApp = deadLetterHeaders(incarnation === undefined ? { node } : { incarnation, node });
  return { key, value, own, added: [...added, ...ofApp] };
}

function isTraceParent([name]: readonly [string, unknown]): boolean {
  return name === "traceparent";
}

function shortened(text: Bytes | null, length: number): Bytes | null {
  return typeof text === "string" ? text.slice(0, length).toWellFormed() : text;
}
