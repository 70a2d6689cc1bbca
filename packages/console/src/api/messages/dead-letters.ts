import { utf8Decode } from "@sordini/base";
import type { Admin, RecordHeaders } from "@sordini/client";
import {
  Copies,
  deadJobOf,
  destinationOf,
  findIdleGroups,
  originalOf,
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

/** Returns the copy that Resend sends. It is for one group only in its original partition. */
export async function copyToResend(admin: Admin, parsed: ParsedLetter, target: ResendTarget) {
  const { letter, destination, original } = parsed;
  const { topic, partition, allGroups } = target;
  if (destination?.topic !== topic) return original;
  const limits = { maxDecompressedBytes: redriveDecompressedBytesMax };
  const copies = new Copies(admin, { ...limits, allGroups });
  if (await copies.isRefused(destination)) {
    throw new EndpointError(
      `The topic "${topic}" is compacted, so a copy would replace the newer value of its key, or ` +
        "bring back a deleted key. Choose another topic, or use Edit and resend to set the value.",
    );
  }
  if (partition !== destination.partition) return original;
  return (await copies.make(letter, destination)).record;
}

function toRecordHeaders(entries: RawRecord["headers"]): RecordHeaders {
  const getAll = (name: string) =>
    entries.filter(([key]) => key === name).map(([, value]) => value);
  return {
    size: entries.length,
    getAll,
    get(name) {
      const bytes = getAll(name).at(-1);
      return bytes && utf8Decode(bytes);
    },
    has: (name) => getAll(name).length > 0,
    [Symbol.iterator]: () => entries.values(),
  };
}
