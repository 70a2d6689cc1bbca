import { decodeCommitNote } from "@sordini/model";
import { InvariantViolation } from "../cluster-view.ts";
import { appPartitions, appTopics, statusTopic } from "./app.ts";
import type { ReadCommitted } from "./results.ts";

export interface SourceCommits {
  readonly topicId: string;
  /** The group's commits for the topic of the readings, oldest first. */
  readonly commits: readonly { readonly partition: number; readonly metadata: string }[];
}

/** Checks what an app that has caught up has published about its source (I85). */
export function checkStatus(read: ReadCommitted, { topicId, commits }: SourceCommits): void {
  for (const partition of appPartitions) {
    const name = `${appTopics.readings}-${partition}`;
    const records = read(appTopics.readings, partition);
    const commit = commits.findLast((each) => each.partition === partition);
    const processed = decodeCommitNote(commit?.metadata ?? "")?.streams?.fields.processed ?? 0;
    if (processed !== records.length) {
      const counts = `${records.length} records, but the app has counted ${processed}`;
      throw new InvariantViolation("I85", `${name} has ${counts}`);
    }
    const copy = read(statusTopic, 1).findLast(({ key }) => key === `${topicId}/${partition}`);
    const offset = decodeCommitNote(copy?.value ?? "")?.offset ?? 0;
    if (offset <= (records.at(-1)?.offset ?? -1)) {
      throw new InvariantViolation("I85", `the app would accept a rewind of ${name} to ${offset}`);
    }
  }
}
