import { type Failure, failure } from "@sordini/base";
import type {
  FinalizeMetadataVersion,
  FinalizeMetadataVersionReply,
  Plan,
  RegisterBroker,
} from "../commands.ts";
import { brokersOf, type Image } from "../image.ts";
import { metadataVersionOf, metadataVersionRecord, supportedLevelOf } from "../metadata-version.ts";
import { Draft } from "./draft.ts";

/**
 * Finalizes `level`. Every registered broker must support it, including brokers that are down,
 * because they may restart without an upgrade. Returns INVALID_UPDATE_VERSION otherwise. The active
 * controller checks the other controllers before it submits this command.
 */
export function planFinalizeMetadataVersion(
  image: Image,
  { level, validateOnly = false }: FinalizeMetadataVersion,
): Plan<FinalizeMetadataVersionReply> | Failure {
  const finalized = metadataVersionOf(image);
  if (!Number.isSafeInteger(level) || level < finalized) {
    const message = `metadata.version can only be raised: it is ${finalized}, requested ${level}`;
    return failure("INVALID_UPDATE_VERSION", message);
  }
  const outdated = brokersOf(image).find((broker) => supportedLevelOf(broker) < level);
  if (outdated !== undefined) {
    const message =
      `Broker ${outdated.brokerId} supports metadata.version up to ` +
      `${supportedLevelOf(outdated)}, not ${level}: upgrade it first, or unregister it if it is ` +
      "no longer used";
    return failure("INVALID_UPDATE_VERSION", message);
  }
  const draft = new Draft(image);
  if (level > finalized && !validateOnly) draft.add(metadataVersionRecord(level));
  return draft.plan({ kind: "finalizeMetadataVersion", level });
}

/** Rejects a broker that does not support the finalized level and would fail on newer records. */
export function checkSupportedVersion(image: Image, broker: RegisterBroker): Failure | null {
  const finalized = metadataVersionOf(image);
  const supported = supportedLevelOf(broker);
  if (supported >= finalized) return null;
  return failure(
    "UNSUPPORTED_VERSION",
    `Broker ${broker.brokerId} supports metadata.version up to ${supported}, but the cluster has ` +
      `finalized ${finalized}: upgrade the broker`,
  );
}
