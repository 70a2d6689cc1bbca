// A job's id never changes, but brokers find a job by its location, which does.

import { quoted } from "@sordini/base";
import { SordiniError } from "../errors.ts";
import type { ListedJob } from "../types/jobs.ts";

/** A location as `formatJobId` writes it, and the id of the topic that it refers to, if known. */
export interface JobAddress {
  readonly id: string;
  readonly topicId: string | null;
}

const choicesMax = 10;

/** Returns the `handle` of a listed job. */
export function toJobHandle({ id, topicId }: JobAddress): string {
  return Buffer.from(`${topicId ?? ""} ${id}`).toString("base64url");
}

/** The inverse of `toJobHandle`. Throws INVALID_CONFIG for any other text. */
export function parseJobHandle(handle: string): JobAddress {
  const [, topicId, id] = /^(\S*) (.+)$/s.exec(Buffer.from(handle, "base64url").toString()) ?? [];
  if (id !== undefined) return { id, topicId: topicId || null };
  const message = `The handle ${quoted(handle)} is invalid. Pass the job as it was listed.`;
  throw new SordiniError("INVALID_CONFIG", message);
}

/** Returns the name that selects one of several jobs with the same id. */
export function exactNameOf({ id, partition, offset }: ListedJob): string {
  return offset === null ? `scheduled:${id}` : `@${partition}:${offset}`;
}

/** Returns whether a name has the form `@0:17`, which selects the job at that position. */
export function isPositionName(name: string): boolean {
  return /^@\d{1,9}:\d{1,15}$/.test(name);
}

/**
 * Returns the only job that a search for `id` has found, if any, and throws INVALID_REQUEST for
 * several. A job that was seen in two states counts once.
 */
export function onlyJob(id: string, found: readonly ListedJob[]): ListedJob | undefined {
  const jobs = new Map(found.map((job) => [exactNameOf(job), job]));
  if (jobs.size <= 1) return found.at(-1);
  const choices = [...jobs].slice(0, choicesMax).map(([name, { state }]) => `${name} (${state})`);
  throw new SordiniError(
    "INVALID_REQUEST",
    `Several jobs have the id ${quoted(id)}. Instead of it, pass one of: ${choices.join(", ")}`,
  );
}
