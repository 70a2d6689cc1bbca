import type { ClientApi, ListedOffset } from "@sordini/client";
import { lateTopicOf, statusTopicOf } from "@sordini/model/internal-topics";
import { describeSettings, recoverFrom } from "../admin/cluster.ts";
import { metadataTopicOf } from "../admin/metadata-topic.ts";
import type { Plan, SourceNode } from "../contracts/plan.ts";
import type { Range } from "../contracts/range.ts";
import { invalidOption, listed, StreamsError } from "../errors.ts";
import type { PartitionScan } from "./scan.ts";

/** Returns the names of the user's topics that a topology reads or writes. */
export function userTopicsOf({ subtopologies }: Plan, kind: "source" | "sink"): Set<string> {
  const nodes = subtopologies.flatMap((each) => each.nodes);
  return new Set(
    nodes.flatMap((node) => (node.kind === kind && !node.isRepartition ? node.topicName : [])),
  );
}

/** Throws INVALID_OPTION unless a run of the live topology may write to these topics. */
export function checkTargets(live: Plan, { sinks }: Range, deadLetter: string | undefined): void {
  const known = userTopicsOf(live, "sink");
  const unknown = [...sinks.keys()].filter((sink) => !known.has(sink));
  if (unknown.length > 0) {
    throw invalidOption(
      `sinks names ${listed(unknown)}, which the topology "${live.name}" does not write. ` +
        (known.size === 0 ? "It has no sinks." : `Its sinks are ${listed(known)}.`),
    );
  }
  const taken = [
    metadataTopicOf(live.name),
    statusTopicOf(live.name),
    lateTopicOf(live.name),
    ...live.subtopologies.flatMap(({ sources }) => sources.map(({ topicName }) => topicName)),
    ...live.subtopologies.flatMap(({ stores }) => stores.map((each) => each.changelogTopic)),
  ];
  const target = [...sinks.values(), deadLetter].find((topic) => taken.includes(topic as string));
  if (target === undefined) return;
  throw invalidOption(
    `A run cannot write to "${target}", because that is a source or an internal topic of the ` +
      `app "${live.name}", which would process the results. Use another topic.`,
  );
}

export interface ScannedSource {
  readonly source: SourceNode;
  readonly scans: readonly PartitionScan[];
  /** They were read before the last stable offsets. */
  readonly highWatermarks: readonly ListedOffset[];
}

/**
 * Returns a sentence for each way in which a source may have lost records that the run needs.
 * Rejects with RANGE_DELETED if retention can have reached the range, unless that is allowed.
 */
export async function checkCompleteness(
  client: ClientApi,
  { source, scans, highWatermarks }: ScannedSource,
  { range, allowsDeleted }: { readonly range: Range; readonly allowsDeleted: boolean },
): Promise<string[]> {
  const topic = source.topicName;
  const entries = await describeSettings(client, topic).catch(
    recoverFrom("TOPIC_AUTHORIZATION_FAILED"),
  );
  const setting = (name: string) => entries?.find(({ key }) => key === name)?.value ?? "";
  const policy = setting("cleanup.policy");
  const warnings: string[] = [];
  const isHeld = ({ partition, offset }: ListedOffset) =>
    scans[partition]?.hasLaterRecords === false &&
    scans[partition].stableOffset < (offset as number);
  if (highWatermarks.some(isHeld)) {
    warnings.push(`An open transaction in "${topic}" hides its newest records from the run.`);
  }
  const isReplaceable = scans.some((scan) => scan.readCount > 0 || scan.hasLaterRecords);
  if (policy.includes("compact") && isReplaceable) {
    warnings.push(`"${topic}" is compacted, so newer records may have replaced needed ones.`);
  }
  // Compaction alone can move the start of a log too.
  if (policy === "compact") return warnings;
  const cut = scans.flatMap(({ isTrimmed, beginsBefore }, partition) =>
    isTrimmed && !beginsBefore ? [partition] : [],
  );
  if (cut.length === 0) {
    const lacksRows = source.readsHistory && scans.some(({ isTrimmed }) => isTrimmed);
    if (lacksRows) warnings.push(`The table from "${topic}" lacks the rows that have expired.`);
    return warnings;
  }
  const message =
    `The oldest records of "${topic}" were deleted, and may have been in the range: what ` +
    `remains of partition ${cut.join(", ")} does not begin before ` +
    `${new Date(range.fromMs).toISOString()}.`;
  // A quiet partition loses all its older records, although the range is well within retention.
  const isRetained =
    setting("retention.bytes") === "-1" &&
    range.nowMs - range.fromMs < Number(setting("retention.ms"));
  if (isRetained || allowsDeleted) return [...warnings, message];
  throw new StreamsError(
    "RANGE_DELETED",
    `${message} Nothing was written. Pass a later from, or allowDeleted: true to use the rest.`,
  );
}
