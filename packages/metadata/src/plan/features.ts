import { type Failure, failure } from "@sordini/base";
import { brokersOf, type Image } from "../image.ts";
import { metadataVersionOf, metadataVersionRecord } from "../metadata-version.ts";
import type { Draft } from "./draft.ts";

/**
 * Returns INVALID_UPDATE_VERSION unless `level` can be finalized. Every registered broker must
 * support it, including brokers that are down, because they may restart without an upgrade. The
 * active controller checks the other controllers before it submits a command.
 */
export function checkMetadataVersion(image: Image, level: number): Failure | null {
  const finalized = metadataVersionOf(image);
  if (!Number.isSafeInteger(level) || level < finalized) {
    const message = `metadata.version can only be raised: it is ${finalized}, requested ${level}`;
    return failure("INVALID_UPDATE_VERSION", message);
  }
  const outdated = brokersOf(image).find((broker) => broker.supportedLevel < level);
  if (outdated === undefined) return null;
  const message =
    `Broker ${outdated.brokerId} supports metadata.version up to ` +
    `${outdated.supportedLevel}, not ${level}: upgrade it first, or unregister it if it is ` +
    "no longer used";
  return failure("INVALID_UPDATE_VERSION", message);
}

/** Finalizes `level` unless the cluster has reached it already. */
export function raiseMetadataVersion(draft: Draft, level: number): void {
  if (level > metadataVersionOf(draft.image)) draft.add(metadataVersionRecord(level));
}
