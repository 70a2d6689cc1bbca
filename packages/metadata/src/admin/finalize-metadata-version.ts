import type { Failure } from "@sordini/base";
import { optional } from "valibot";
import { auditedCluster } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import type { Image } from "../image.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { checkMetadataVersion, raiseMetadataVersion } from "../plan/features.ts";
import { boolean, uint32 } from "../command-schemas.ts";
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
  audit: ({ level }, reply) => [
    { resource: auditedCluster, detail: `metadata.version=${reply?.level ?? (level || "newest")}` },
  ],
  plan: planFinalizeMetadataVersion,
  awaitsReplay: false,
};

/** Finalizes `level`, or returns INVALID_UPDATE_VERSION if a broker does not support it. */
function planFinalizeMetadataVersion(
  image: Image,
  { level, validateOnly = false }: FinalizeMetadataVersion,
): Plan<FinalizeMetadataVersionReply> | Failure {
  const invalid = checkMetadataVersion(image, level);
  if (invalid !== null) return invalid;
  const draft = new Draft(image);
  if (!validateOnly) raiseMetadataVersion(draft, level);
  return draft.plan({ kind: "finalizeMetadataVersion", level });
}
