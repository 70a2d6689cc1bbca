import { unreachable } from "@sordini/base";
import type { PersistentMap } from "@sordini/metadata";
import { fingerprintOf } from "./fingerprint.ts";
import {
  type LoggedRecord,
  optionBytesOf,
  type RegistryImage,
  scopeKey,
  versionsOf,
  withoutVersion,
  withSoftDeleted,
  withVersion,
} from "./image.ts";
import { keyOf, type RegistryRecord } from "./records.ts";

/** The part of a log batch that replay reads. Only other writers use transactions. */
export type RegistryBatch =
  | {
      readonly kind: "data";
      readonly producerId: number;
      readonly isTransactional: boolean;
      readonly records: readonly LoggedRecord[];
    }
  | { readonly kind: "marker"; readonly producerId: number; readonly result: "commit" | "abort" };

/** Applies batches in log order. It accepts any records, even ones that no plan would write. */
export function replay(before: RegistryImage, batches: Iterable<RegistryBatch>): RegistryImage {
  let image = before;
  for (const batch of batches) image = replayBatch(image, batch);
  return image;
}

function replayBatch(image: RegistryImage, batch: RegistryBatch): RegistryImage {
  if (batch.kind === "data" && !batch.isTransactional) return replayRecords(image, batch.records);
  const earlier = image.uncommitted.get(batch.producerId) ?? [];
  if (batch.kind === "data") {
    const uncommitted = image.uncommitted.set(batch.producerId, [...earlier, ...batch.records]);
    return { ...image, uncommitted };
  }
  const ended = { ...image, uncommitted: image.uncommitted.delete(batch.producerId) };
  return batch.result === "commit" ? replayRecords(ended, earlier) : ended;
}

export function replayRecords(
  before: RegistryImage,
  records: readonly LoggedRecord[],
): RegistryImage {
  let image = before;
  for (const logged of records) {
    image = {
      ...replayContents(image, logged),
      hasOtherWriter: logged.record.isForeign === true,
      spellings: replaySpelling(image.spellings, logged.record),
    };
  }
  return image;
}

function replayContents(image: RegistryImage, { offset, record }: LoggedRecord): RegistryImage {
  switch (record.kind) {
    case "schema": {
      const { subject, version, value } = record;
      if (value === null) return withoutVersion(image, record);
      const fingerprint = fingerprintOf(value);
      const guid = value.guid ?? fingerprint;
      const stored = { ...value, subject, version, guid, fingerprint, offset };
      return { ...withVersion(image, stored), maxId: Math.max(image.maxId, value.id) };
    }
    case "deleteSubject":
      return versionsOf(image, record)
        .filter(({ version }) => version <= (record.value ?? 0))
        .reduce(withSoftDeleted, image);
    case "compatibility": {
      const replaced = image.compatibility.get(scopeKey(record.subject));
      const optionBytes = image.optionBytes - optionBytesOf(replaced) + optionBytesOf(record.value);
      return { ...image, optionBytes, compatibility: withSetting(image.compatibility, record) };
    }
    case "mode":
      return { ...image, mode: withSetting(image.mode, record) };
    case "maxId":
      return { ...image, maxId: Math.max(image.maxId, record.value ?? 0) };
    case "unknown":
      return image;
    default:
      return unreachable(record);
  }
}

function withSetting<Value>(
  settings: PersistentMap<string, Value>,
  { subject, value }: { readonly subject: string | null; readonly value: Value | null },
): PersistentMap<string, Value> {
  const key = scopeKey(subject);
  return value === null ? settings.delete(key) : settings.set(key, value);
}

function replaySpelling(spellings: RegistryImage["spellings"], record: RegistryRecord) {
  const { spelling, value } = record;
  if (spelling === undefined) return spellings;
  const key = keyOf(record);
  const others = (spellings.get(key) ?? []).filter((each) => each !== spelling);
  const remaining = value === null ? others : [...others, spelling];
  return remaining.length === 0 ? spellings.delete(key) : spellings.set(key, remaining);
}
