import { decodeCommitNote } from "@sordini/model";
import { committedNodeCounts, decodeDescription } from "@sordini/streams/internal";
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
    const copyKey = `${appTopics.readings}:${partition}`;
    const value = read(statusTopic, 1).findLast(({ key }) => key === copyKey)?.value;
    const copy = decodeCommitNote(value ?? "");
    const offset = copy?.streams?.topicId === topicId ? copy.offset : 0;
    if (offset <= (records.at(-1)?.offset ?? -1)) {
      throw new InvariantViolation("I85", `the app would accept a rewind of ${name} to ${offset}`);
    }
  }
  checkNodeCounts(read, commits);
}

/** Compares the counts of the window and of the sinks with what their topics contain (I138). */
function checkNodeCounts(read: ReadCommitted, commits: SourceCommits["commits"]): void {
  const notes = appPartitions.flatMap((partition) => {
    const commit = commits.findLast((each) => each.partition === partition);
    return decodeCommitNote(commit?.metadata ?? "")?.streams ?? [];
  });
  const totals = committedNodeCounts(notes);
  const nodes = decodeDescription(read(statusTopic, 0).at(-1)?.value ?? "")?.nodes ?? [];
  const expectations = [
    { name: appTopics.windows, kind: "in", topic: appTopics.windows },
    { name: appTopics.late, kind: "in", topic: appTopics.late },
    { name: "counts", kind: "late", topic: appTopics.late },
  ] as const;
  for (const { name, kind, topic } of expectations) {
    const [id = ""] = nodes.find(({ store, label }) => (store ?? label) === name)?.ids ?? [];
    const counted = totals.get(id)?.[kind] ?? 0;
    const stored = appPartitions.flatMap((partition) => read(topic, partition)).length;
    if (counted === stored) continue;
    const found = `${topic} has ${stored} records, but "${kind}" of ${name} is ${counted}`;
    throw new InvariantViolation("I138", found);
  }
}
