// What both a Streams app and the brokers know about its status.

/** The partitions of `<app>-streams-status`. */
export const statusPartitions = { description: 0, commits: 1, state: 2, error: 3 } as const;

/** The key of a record in the state partition. Each instance reports only about itself. */
export type InstanceState = "running" | "closed" | "failed";

/** Whether the app should have an instance, given the key of its last state record. */
export function expectsInstance(lastState: string | null): boolean {
  return lastState === "running" || lastState === "failed";
}

/** A commit note's field with this prefix names an app that the partition waits for. */
export const awaitedPrefix = "waits:";

/** Returns the apps that a partition waits for, given the fields of its commit note. */
export function awaitedAppsIn(fields: object): string[] {
  return Object.keys(fields)
    .filter((field) => field.startsWith(awaitedPrefix))
    .map((field) => field.slice(awaitedPrefix.length));
}

/** What to do about a stopped app that another app waits for. */
export const stoppedAppAdvice =
  "Start a stopped app again. Only if it is retired for good, run `sordini streams reset APP` " +
  "for it instead. A reset deletes its state.";

/** How long dropped records and errors count as recent. */
export const appProblemRecentMs = 10 * 60_000;

/** The fields of a commit note that are present only if the task has recently dropped records. */
export interface DropTimes {
  /** When it last dropped a record because of its time, without writing it to a late topic. */
  readonly droppedAt?: number | undefined;
  /** When it last wrote a record to a late topic or to the dead-letter topic. */
  readonly divertedAt?: number | undefined;
}
