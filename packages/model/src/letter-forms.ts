// A dead letter that is too large for its topic loses its stack, and then holds only a reference to
// its record, which a redrive reads from the original topic. Every writer follows this rule.

import { utf8Encode } from "@sordini/base";
import { deadLetterHeaders, deadLetterPrefix, deadLetterStackHeader } from "./dead-letters.ts";
import { checksumOf } from "./redrive-marks.ts";
import { jobIdHeader } from "./scheduled-jobs.ts";

type Bytes = Uint8Array | string | null;
type Header = readonly [name: string, value: Bytes];

/** A dead letter, whose headers are the record's own and those that describe the failure. */
export interface LetterContent {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly headers: readonly Header[];
}

/** The forms of a dead letter. A writer uses the first one that the topic accepts. */
export const letterForms = ["whole", "withoutStack", "reference"] as const;
export type LetterForm = (typeof letterForms)[number];

/** The warning about a reference, whose record now lasts only as long as its own topic keeps it. */
export const referenceWarning =
  "A dead letter is too large for its topic, so it holds only a reference to its record. Redrive " +
  "it before that record expires, and raise max.message.bytes of the dead-letter topic";

const failurePrefixes = [deadLetterPrefix, "__dlq.errors."];
/** The length to which a reference shortens the error's name and message. */
const errorLengthMax = 100;

/**
 * Returns a whole dead letter in the given form. `id`, such as the result of `recordIdOf`, becomes
 * the key of a reference, so that a compacted topic accepts and keeps it.
 */
export function letterInForm(whole: LetterContent, form: LetterForm, id: string): LetterContent {
  if (form === "whole") return whole;
  const headers = whole.headers.filter(([name]) => name !== deadLetterStackHeader);
  if (form === "withoutStack") return { ...whole, headers };
  const checksum = checksumOf({ key: toBytes(whole.key), value: toBytes(whole.value) });
  const added = deadLetterHeaders({ omitted: "true", checksum });
  // The value is not null, because a compacted topic would delete a tombstone.
  return { key: id, value: "", headers: [...headers.flatMap(keptInReference), ...added] };
}

/** Returns whether a dead letter holds only a reference instead of its record's key and value. */
export function isReference({ headers }: LetterContent): boolean {
  return headers.some(([name]) => name === `${deadLetterPrefix}omitted`);
}

/** Returns a text that names a record's position, such as `orders-0@17`. */
export function recordIdOf(record: { topic: string; partition: number; offset: number }): string {
  return `${record.topic}-${record.partition}@${record.offset}`;
}

function keptInReference([name, value]: Header): Header[] {
  if (name === "traceparent" || name === jobIdHeader) return [[name, value]];
  if (!failurePrefixes.some((prefix) => name.startsWith(prefix))) return [];
  const isError = typeof value === "string" && /\.(error|message)$/.test(name);
  return [[name, isError ? value.slice(0, errorLengthMax).toWellFormed() : value]];
}

function toBytes(bytes: Bytes): Uint8Array | null {
  return typeof bytes === "string" ? utf8Encode(bytes) : bytes;
}
