import { type Failure, type Offset, type Portion } from "@sordini/base";
import type { RegistryRequest, RegistryResponse } from "@sordini/model/schemas";
import type { RegistryImage } from "./image.ts";
import { keyOf, type RegistryRecord } from "./records.ts";

/** The operations that change the registry. Each command is named after its operation. */
export type ChangeName =
  | "registerSchema"
  | "deleteSubject"
  | "deleteSchemaVersion"
  | "setCompatibility"
  | "clearCompatibility"
  | "setRegistryMode"
  | "clearRegistryMode";

export type RegistryCommand =
  | Command<Exclude<ChangeName, "registerSchema">>
  | RegisterCommand
  | { readonly kind: "takeOverSchemaRegistry" };

export type Command<Name extends ChangeName> = {
  [Each in Name]: { readonly kind: Each } & RegistryRequest<Each>;
}[Name];

/** A registration whose schema is valid, compatible, and in the form in which it is stored. */
export type RegisterCommand = Command<"registerSchema"> & {
  /** The result of `basisOf` for the image on which the checks ran. */
  readonly basis: string;
};

export type ReplyTo<C extends RegistryCommand> = RegistryResponse<C["kind"]>;

/** The inputs of a plan other than the image and the command. */
export interface RegistryContext {
  /** The offset at which the plan's batch will start. */
  readonly nextOffset: Offset;
  /** `sordini.schema.registry.max.bytes`, or less on a broker with little memory. */
  readonly bytesMax: number;
  /** The portion of `bytesMax` that the caller's principal has. Default: all of it. */
  readonly portion?: Portion;
  /** Says why `_schemas` cannot store a registry safely, or is null if it can. */
  readonly topicProblem: string | null;
}

/** The outcome of a valid command. It has no records if there is nothing to change. */
export interface Change<Reply> {
  readonly records: readonly RegistryRecord[];
  readonly reply: Reply;
}

/** The reply to a registration whose checks are out of date (see `basisOf`), and must run again. */
export const basisChanged: Failure = {
  error: "COORDINATOR_NOT_AVAILABLE",
  message: "The subject changed while the schema was being checked; retry",
};

/**
 * Returns a tombstone for each JSON text under which a key is stored (see
 * `RegistryRecord.spelling`), so that compaction leaves no value.
 */
export function tombstonesOf(
  image: RegistryImage,
  tombstone: RegistryRecord & { readonly value: null },
): RegistryRecord[] {
  const spellings = image.spellings.get(keyOf(tombstone)) ?? [];
  return [tombstone, ...spellings.map((spelling) => ({ ...tombstone, spelling }))];
}
