import { type Failure, failure } from "@sordini/base";
import { clusterResource } from "../authorization.ts";
import { brokersOf, type Image } from "../image.ts";
import { metadataVersionOf, metadataVersionRecord, supportedLevelOf } from "../metadata-version.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { boolean, optional, uint32 } from "../shapes.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/** Raises `metadata.version` after all nodes are upgraded, enabling the records of that level. */
export interface FinalizeMetadataVersion {
  readonly kind: "finalizeMetadataVersion";
  /** 0 selects the newest level that the active controller supports. The reply reports it. */
  readonly level: number;
  /** If true, the request is validated but nothing is changed. */
  readonly validateOnly?: boolean;
}

export interface FinalizeMetadataVersionReply {
  readonly kind: "finalizeMetadataVersion";
  readonly level: number;
}

export const finalizeMetadataVersion: AdminCommandDefinition<
  FinalizeMetadataVersion,
  FinalizeMetadataVersionReply
> = {
  fields: { level: uint32, validateOnly: optional(boolean) },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  plan: planFinalizeMetadataVersion,
  changesTopics: false,
};

/**
 * Finalizes `level`. Every registered broker must support it, including brokers that are down,
 * because they may restart without an upgrade. Returns INVALID_UPDATE_VERSION otherwise. The active
 * controller checks the other controllers before it submits this command.
 */
function planFinalizeMetadataVersion(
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
