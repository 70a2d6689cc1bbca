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
 * Lets the cluster write what came with `level`. Every registered broker must read it, also one
 * that is down: it may come back as it was. INVALID_UPDATE_VERSION says who does not. Of the
 * controllers the active one knows, and has looked before.
 */
export function planFinalizeMetadataVersion(
  image: Image,
  { level, validateOnly = false }: FinalizeMetadataVersion,
): Plan<FinalizeMetadataVersionReply> | Failure {
  const finalized = metadataVersionOf(image);
  if (!Number.isSafeInteger(level) || level < finalized) {
    const message = `metadata.version is ${finalized} and only rises: it cannot become ${level}`;
    return failure("INVALID_UPDATE_VERSION", message);
  }
  const behind = brokersOf(image).find((broker) => supportedLevelOf(broker) < level);
  if (behind !== undefined) {
    const message =
      `broker ${behind.brokerId} reads metadata.version up to ${supportedLevelOf(behind)}, not ` +
      `${level}: upgrade it first, or unregister it if it will not come back`;
    return failure("INVALID_UPDATE_VERSION", message);
  }
  const draft = new Draft(image);
  if (level > finalized && !validateOnly) draft.add(metadataVersionRecord(level));
  return draft.plan({ kind: "finalizeMetadataVersion", level });
}

/** A broker that would stop at the first record of a newer kind is not let in. */
export function checkReadsMetadata(image: Image, broker: RegisterBroker): Failure | null {
  const finalized = metadataVersionOf(image);
  const supported = supportedLevelOf(broker);
  if (supported >= finalized) return null;
  return failure(
    "UNSUPPORTED_VERSION",
    `broker ${broker.brokerId} reads metadata.version up to ${supported}, and this cluster has ` +
      `finalized ${finalized}: run a newer Sordini there`,
  );
}
