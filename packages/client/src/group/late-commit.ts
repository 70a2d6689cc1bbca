import { quoted } from "@sordini/base";
import { withCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { checkOffsetToCommit, splitIntoRequests } from "../cluster/offset-commits.ts";
import { indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import type { OffsetToCommit } from "../types/group.ts";
import { type CommitEntry, dueOf, offsetOf } from "./commit-queue.ts";
import { type CommitChannel, sendCommit } from "./committed-offsets.ts";
import type { Ownership } from "./ownership.ts";

/**
 * Returns the entries for a commit after a loop, or null unless the loop had all these partitions
 * at its end and has released them.
 */
export function lateEntriesOf(
  offsets: readonly OffsetToCommit[],
  lastOwned: readonly Ownership[],
): CommitEntry[] | null {
  const released = indexByPartition(lastOwned.filter(({ isReleased }) => isReleased));
  const entries: CommitEntry[] = [];
  for (const given of offsets) {
    const { offset, metadata } = checkOffsetToCommit(given);
    const ownership = released.get(partitionName(given));
    if (ownership === undefined) return null;
    entries.push({ ownership, given: { offset, round: ownership.round }, metadata });
  }
  return entries;
}

/**
 * Commits for a loop that has left its group, because code that reads ahead finishes its last
 * records only then. The coordinator accepts a commit without a member only while the group is
 * empty, so this cannot overwrite the offset of a running owner.
 */
export async function commitAfterLoop(
  context: LeadersContext,
  groupId: string,
  entries: readonly CommitEntry[],
): Promise<void> {
  const { brokers, metadata, runtime } = context;
  const committer = { group: { group: groupId }, member: { id: "", epoch: -1 } };
  try {
    for (const part of splitIntoRequests(entries)) {
      const offsets = dueOf(part).map(offsetOf);
      await withCoordinator(context, { groupId }, (address, timeoutMs) => {
        const send: CommitChannel["send"] = (api, body, versions) =>
          brokers.connections.request(address, { api, body, timeoutMs, ...versions });
        return sendCommit({ send }, { ...committer, offsets, brokers, metadata, log: runtime.log });
      });
    }
  } catch (cause) {
    if (!(cause instanceof SordiniError) || cause.code !== "UNKNOWN_MEMBER_ID") throw cause;
    const message =
      `Cannot commit after the loop has ended, because group ${quoted(groupId)} has other ` +
      "members, or keeps this one because of its instanceId. The records will be read again. " +
      "Finish and commit them in onRevoked, or use consumer.runBatches.";
    throw new SordiniError("NON_EMPTY_GROUP", message, { cause });
  }
}
