import { type Failure, failure } from "@sordini/base";
import { brokersOf, type Image } from "../image.ts";
import {
  metadataVersionOf,
  metadataVersionRecord,
  supportedLevelOf,
  transactionsLevel,
} from "../metadata-version.ts";
import { newestTransactionVersion, transactionVersionRecord } from "../transaction-version.ts";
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
  const outdated = brokersOf(image).find((broker) => supportedLevelOf(broker) < level);
  if (outdated === undefined) return null;
  const message =
    `Broker ${outdated.brokerId} supports metadata.version up to ` +
    `${supportedLevelOf(outdated)}, not ${level}: upgrade it first, or unregister it if it is ` +
    "no longer used";
  return failure("INVALID_UPDATE_VERSION", message);
}

/** Finalizes `level`. If that enables transactions, they start at their newest version. */
export function raiseMetadataVersion(draft: Draft, level: number): void {
  const finalized = metadataVersionOf(draft.image);
  if (level <= finalized) return;
  draft.add(metadataVersionRecord(level));
  if (finalized < transactionsLevel && level >= transactionsLevel) {
    draft.add(transactionVersionRecord(newestTransactionVersion));
  }
}
