import { NonRetriableError } from "../../errors.ts";
import type { ClientApi } from "../../types/client.ts";
import type { StartPosition } from "../../types/consumer.ts";
import type { TopicPartition } from "../../types/topic.ts";
import type { PostgresSinkOptions } from "./types.ts";

export interface Start extends TopicPartition {
  readonly offset: number;
}

/** The partitions that need a start. If the topic has no rows at all, `missing` is null. */
export interface StartQuery {
  readonly topic: string;
  readonly missing: readonly TopicPartition[] | null;
}

/** Applies a sink's `from`. Throws `NonRetriableError` if the user must choose where to start. */
export async function findStarts(
  client: ClientApi,
  { group, from, isolation = "read_committed" }: PostgresSinkOptions,
  { topic, missing }: StartQuery,
): Promise<readonly Start[]> {
  const offsetsAt = async (at: StartPosition): Promise<Start[]> => {
    const list = (position: StartPosition) =>
      client.admin().listOffsets(missing ?? [topic], position, { isolation });
    // The end comes first, so that a record that is written between the lookups is not skipped.
    const ends = await list("latest");
    const found = typeof at === "number" ? ends.map(() => ({ offset: at })) : await list(at);
    return ends.map(({ partition, offset }, index) => {
      return { topic, partition, offset: found[index]?.offset ?? offset ?? 0 };
    });
  };
  // A partition that was added after the first start has only records that are newer than that.
  if (missing !== null && from === "latest") return offsetsAt("earliest");
  if (from !== undefined && from !== "committed") return offsetsAt(from);
  const earliest = await offsetsAt("earliest");
  if (missing !== null) return earliest;
  const commits = await client.consumer({ group }).committed(earliest);
  const committed = new Map(commits.map(({ partition, offset }) => [partition, offset ?? 0]));
  const offsetOf = (start: Start) => Math.max(start.offset, committed.get(start.partition) ?? 0);
  if (from === undefined && earliest.some((start) => offsetOf(start) > start.offset)) {
    throw new NonRetriableError(
      `Group "${group}" has read records of "${topic}", but consumer_offsets has no rows for it. ` +
        'If this database has those records, pass from: "committed" to continue after them. ' +
        'Otherwise, pass from: "earliest".',
    );
  }
  return earliest.map((start) => ({ ...start, offset: offsetOf(start) }));
}
