import type { Admin } from "@sordini/client";
import {
  Copies,
  deadJobOf,
  destinationOf,
  findIdleGroups,
  originalOf,
  toRecordHeaders,
} from "@sordini/client/internal";
import { EndpointError } from "../failures.ts";
import { checkHeaderCount } from "./changes.ts";
import { redriveDecompressedBytesMax } from "./limits.ts";
import type { RawRecord, RecordAddress } from "./model.ts";

/**
 * Works out how a dead letter can be processed again, by the rules of a redrive. `job` is null
 * unless a queue has failed it, and `destination` is null if no copy of it can be sent back.
 */
export function parseDeadLetter(record: RawRecord, address: RecordAddress & { topic: string }) {
  const letter = {
    ...address,
    rawKey: record.key,
    rawValue: record.value,
    headers: toRecordHeaders(record.headers),
  };
  checkHeaderCount(letter);
  return {
    letter,
    job: deadJobOf(letter),
    destination: destinationOf(letter, {}),
    original: originalOf(letter),
  };
}

type ParsedLetter = ReturnType<typeof parseDeadLetter>;

/** Finds the group that a copy in the original partition would be for, or null for all groups. */
export async function findRecipient(admin: Admin, { letter, destination }: ParsedLetter) {
  const copies = new Copies(admin, { maxDecompressedBytes: redriveDecompressedBytesMax });
  if (destination === null) return { group: null, idleGroups: [], isCompacted: false };
  const { group } = await copies.make(letter, destination);
  return {
    group,
    idleGroups: await findIdleGroups(admin, group === null ? [] : [group]),
    isCompacted: await copies.isRefused(destination),
  };
}

interface ResendTarget {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly allGroups?: boolean | undefined;
}

/**
 * Returns the copy that Resend sends. In its original topic, it is for the group that has failed
 * it, and is refused if that is impossible, unless the user has chosen all groups.
 */
export async function copyToResend(admin: Admin, parsed: ParsedLetter, target: ResendTarget) {
  const { letter, destination, original } = parsed;
  const { topic, partition, allGroups } = target;
  if (destination?.topic !== topic) return original;
  const copies = new Copies(admin, { maxDecompressedBytes: redriveDecompressedBytesMax });
  if (await copies.isRefused(destination)) {
    throw new EndpointError(
      `The topic "${topic}" is compacted, so a copy would replace the newer value of its key, or ` +
        "bring back a deleted key. Choose another topic, or use Edit and resend to set the value.",
    );
  }
  if (allGroups === true) return original;
  const { record, mismatch } = await copies.make(letter, destination);
  const problem =
    partition === destination.partition
      ? mismatch
      : "would go to another partition than its original";
  if (problem === null) return record;
  throw new EndpointError(
    `This dead letter ${problem}, so its copy would reach every group. To allow that, choose ` +
      "Send to all groups.",
  );
}
