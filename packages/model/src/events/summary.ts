import { bounded, quoted } from "@sordini/base";
import {
  type ClusterEvent,
  type EventSubject,
  eventTypes,
  type RecordedEvent,
  type SubjectCount,
} from "./event.ts";

/** A summary counts events separately for this many topics or groups. */
const subjectsPerSummaryMax = 100;
/** The sentence of a summary names this many of them. */
const subjectsNamedMax = 3;

export type Summary = Omit<RecordedEvent, "nodeId" | "timeMs" | "level">;

/** Counts the events of one type and cause that were not listed individually. */
export class Burst {
  readonly #first: ClusterEvent;
  readonly #subjects = new Map<string, EventSubject & { count: number }>();
  #count = 0;
  #hasOneBroker = true;

  constructor(first: ClusterEvent) {
    this.#first = first;
  }

  add(event: ClusterEvent): void {
    this.#count += 1;
    this.#hasOneBroker &&= event.broker === this.#first.broker;
    const key = subjectKeyOf(event);
    if (key === null) return;
    const known = this.#subjects.get(key);
    if (known !== undefined) known.count += 1;
    else if (this.#subjects.size < subjectsPerSummaryMax) {
      const { topic, group } = event;
      this.#subjects.set(key, group === undefined ? { topic, count: 1 } : { group, count: 1 });
    }
  }

  summarize(): Summary {
    const { type, cause } = this.#first;
    const subjects = [...this.#subjects.values()].sort((a, b) => b.count - a.count);
    const broker = this.#hasOneBroker ? this.#first.broker : undefined;
    const summary = { type, cause, broker, count: this.#count, subjects };
    return { ...summary, message: sentenceOf(summary) };
  }
}

/** Returns a key for the event's group, or else for its topic. Returns null if it has neither. */
export function subjectKeyOf({ topic, group }: EventSubject): string | null {
  if (group !== undefined) return `group ${group}`;
  return topic === undefined ? null : `topic ${topic}`;
}

/**
 * Returns the part of an event that concerns the accepted subjects, or null if there is none. A
 * summary is counted and worded again, so that it says nothing about the other subjects.
 */
export function restrictEvent(
  event: RecordedEvent,
  accepts: (subject: EventSubject) => boolean,
): RecordedEvent | null {
  if (event.subjects.length === 0) return accepts(event) ? event : null;
  const subjects = event.subjects.filter(accepts);
  if (subjects.length === 0) return null;
  if (subjects.length === event.subjects.length) return event;
  const restricted = { ...event, subjects, count: sumOf(subjects) };
  return { ...restricted, message: sentenceOf(restricted) };
}

function sentenceOf({ type, cause, count, subjects }: Omit<Summary, "message">): string {
  const because = cause === undefined ? "" : ` because ${cause}`;
  const what = count === 1 ? "event of this type occurred" : eventTypes[type].plural;
  const sentence = `${count} more ${what}${because}`;
  const named = subjects.slice(0, subjectsNamedMax);
  if (named.length === 0) return sentence;
  const parts = named.map((subject) => `${subject.count} in ${nameOf(subject)}`);
  const rest = count - sumOf(named);
  if (rest > 0) parts.push(`${rest} elsewhere`);
  return `${sentence} (${parts.join(", ")})`;
}

function nameOf({ topic = "", group }: EventSubject): string {
  return group === undefined ? bounded(topic) : `group ${quoted(group)}`;
}

function sumOf(subjects: readonly SubjectCount[]): number {
  return subjects.reduce((sum, { count }) => sum + count, 0);
}
