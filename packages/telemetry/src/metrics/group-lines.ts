import type { Offset, Steps } from "@sordini/base";
import type { GroupProgress, GroupReport, TopicProgress } from "@sordini/broker";
import type { Image } from "@sordini/metadata";
import type { Lag } from "./exchange-round.ts";
import type { KnownOffsets } from "./known-offsets.ts";
import { family, type Labels, labelsOf, type Lines, single, withLabels } from "./text.ts";

export interface GroupContext {
  readonly image: Image;
  readonly known: Pick<KnownOffsets, "lagOf">;
}

interface Rows {
  readonly groups: GroupRow[];
  readonly topics: TopicRow[];
  readonly partitions: PartitionRow[];
}

interface GroupRow extends GroupProgress {
  readonly labels: Labels<"consumergroup">;
}

interface TopicRow {
  readonly labels: Labels<"consumergroup" | "topic">;
  readonly offsetSum: number;
  /** Null if the lag of a partition is unknown, because a partial sum would look like progress. */
  readonly lagSum: number | null;
}

interface PartitionRow {
  readonly labels: Labels<"consumergroup" | "topic" | "partition">;
  readonly offset: Offset;
  readonly lag: Lag | null;
}

/** kafka_exporter reports a lag of -1 for a partition in which the group has committed nothing. */
const withoutCommit: Lag = { records: -1, ageMs: null };

/** Writes the metrics of consumer groups. If two reports have the same group, the first is used. */
export function* groupLines(reports: readonly GroupReport[], context: GroupContext): Lines {
  const { groups, topics, partitions } = yield* rowsOf(reports, context);
  yield* family("kafka_consumergroup_members", groups, ({ memberCount }) => memberCount);
  yield* family("sordini_consumergroup_last_commit_age_seconds", groups, ({ lastCommitAgeMs }) =>
    toSeconds(lastCommitAgeMs),
  );
  yield* family("kafka_consumergroup_current_offset", partitions, ({ offset }) => offset);
  yield* family("kafka_consumergroup_current_offset_sum", topics, ({ offsetSum }) => offsetSum);
  yield* family("kafka_consumergroup_lag", partitions, ({ lag }) => lag?.records ?? null);
  yield* family("kafka_consumergroup_lag_sum", topics, ({ lagSum }) => lagSum);
  yield* family("sordini_consumergroup_lag_seconds", partitions, ({ lag }) =>
    toSeconds(lag?.ageMs ?? null),
  );
  const omittedCount = reports.reduce((sum, report) => sum + report.omittedCount, 0);
  yield* single("sordini_metrics_omitted_groups", omittedCount);
}

function* rowsOf(reports: readonly GroupReport[], context: GroupContext): Steps<Rows> {
  const rows: Rows = { groups: [], topics: [], partitions: [] };
  const seen = new Set<string>();
  for (const report of reports) {
    for (const group of report.groups) {
      yield;
      const { groupId } = group;
      if (seen.has(groupId)) continue;
      seen.add(groupId);
      const row = { ...group, labels: labelsOf({ consumergroup: groupId }) };
      rows.groups.push(row);
      for (const topic of group.topics) yield* addTopic(rows, { group: row, ...topic }, context);
    }
  }
  return rows;
}

function* addTopic(
  rows: Rows,
  { group, topicId, offsets }: TopicProgress & { readonly group: GroupRow },
  { image, known }: GroupContext,
): Steps<void> {
  const topic = image.topics.get(topicId)?.name;
  if (topic === undefined) return; // The topic was deleted after the report.
  const topicLabels = withLabels(group.labels, { topic });
  let offsetSum = 0;
  let lagSum: number | null = 0;
  for (const [partition, offset] of offsets.entries()) {
    yield;
    const labels = withLabels(topicLabels, { partition });
    if (offset === -1) {
      rows.partitions.push({ labels, offset, lag: withoutCommit });
      continue;
    }
    const lag = known.lagOf(group.groupId, { topicId, partition }, offset);
    rows.partitions.push({ labels, offset, lag });
    offsetSum += offset;
    lagSum = lagSum === null || lag === null ? null : lagSum + lag.records;
  }
  rows.topics.push({ labels: topicLabels, offsetSum, lagSum });
}

function toSeconds(durationMs: number | null): number | null {
  return durationMs === null ? null : durationMs / 1000;
}
