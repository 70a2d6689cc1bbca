import { bounded } from "@sordini/base";
import type { CommitOffsets, DeleteOffsets, OffsetResult } from "@sordini/coordinators";
import type { AuditedChange } from "@sordini/metadata";

type Reply = { readonly offsets: readonly OffsetResult[] } | null;

/**
 * Describes a commit by a non-member. Kafka's protocol does not tell an administrator's reset from
 * the periodic commit of a consumer with a manual assignment. So the entries omit the partitions
 * and offsets, which lets the audit log count a consumer's commits instead of listing them.
 */
export function auditCommit(command: CommitOffsets, reply: Reply): AuditedChange[] {
  const { groupId, generation, transaction, offsets } = command;
  if (generation >= 0 || transaction !== undefined) return [];
  const resource = resourceOf(groupId);
  const changes = new Map<string, AuditedChange>();
  for (const [index, { topic }] of offsets.entries()) {
    const result = reply?.offsets[index]?.failure;
    const change = { resource, detail: `topic ${topic}`, result };
    changes.set(`${result?.error} ${topic}`, { ...change, isRoutine: true });
  }
  return [...changes.values()];
}

/** Describes the deletion of each partition's offset. */
export function auditDeletion({ groupId, offsets }: DeleteOffsets, reply: Reply): AuditedChange[] {
  const resource = resourceOf(groupId);
  return offsets.map(({ topic, partition }, index) => ({
    resource,
    detail: `topic ${topic}, partition ${partition}`,
    result: reply?.offsets[index]?.failure,
  }));
}

/** Every entry of a request repeats the id, so a long one could otherwise take gigabytes. */
function resourceOf(groupId: string): string {
  return `group:${bounded(groupId)}`;
}
