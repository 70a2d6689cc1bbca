import { assert, type Failure, isFailure, type Portion, unreachable } from "@sordini/base";
import { type RegistryDescription, schemasTopic } from "@sordini/model/schemas";
import type { Change, RegistryCommand, RegistryContext, ReplyTo } from "./commands.ts";
import { deleteSubject, deleteVersion } from "./delete.ts";
import { emptyImage, imageBytes, type RegistryImage } from "./image.ts";
import { decodeRecord, encodeRecord, type RegistryRecord, unreadableRecord } from "./records.ts";
import { register } from "./register.ts";
import { replay, replayRecords } from "./replay.ts";
import {
  clearCompatibility,
  clearMode,
  describeRegistry,
  notPermitted,
  setCompatibility,
  setMode,
} from "./settings.ts";

/** The registry keeps nothing in memory that is not in its log. */
export interface RegistryState {
  readonly image: RegistryImage;
}

/** The types with which the broker's coordinator runtime runs `registryStateMachine`. */
export interface RegistryTypes {
  readonly state: RegistryState;
  readonly command: RegistryCommand;
  readonly reply: ReplyTo<RegistryCommand>;
  readonly record: RegistryRecord;
  readonly context: RegistryContext;
}

export interface RegistryPlan {
  readonly state: RegistryState;
  readonly batch: { readonly kind: "data"; readonly records: readonly RegistryRecord[] } | null;
  readonly reply: ReplyTo<RegistryCommand> | Failure;
}

/** Ids are global, so the whole registry is one key. The empty key maps to partition 0. */
export const registryKey = "";

/** The schema registry as the broker's `StateMachine`. It has no timers. */
export const registryStateMachine = {
  emptyState: { image: emptyImage },
  encodeRecord,
  decodeRecord,
  unreadableRecord,
  replay,
  keysOf: () => [],
  keyOf: () => registryKey,
  rebuild: (state: RegistryState) => state,
  plan,
  wakeAt: () => Number.POSITIVE_INFINITY,
  wakeCommand(): never {
    assert(false, "the schema registry sets no timers");
  },
};

function plan(
  state: RegistryState,
  command: RegistryCommand,
  context: RegistryContext,
): RegistryPlan {
  const withoutChange = (reply: RegistryPlan["reply"]) => ({ state, batch: null, reply });
  const change = decide(state.image, command, context);
  if (isFailure(change)) return withoutChange(change);
  const { records, reply } = change;
  if (records.length === 0) return withoutChange(reply);
  const { readOnlyReason } = describeRegistry(state.image, context);
  if (readOnlyReason !== null && command.kind !== "takeOverSchemaRegistry") {
    return withoutChange(notPermitted(readOnlyReason));
  }
  const logged = records.map((record, i) => ({ offset: context.nextOffset + i, record }));
  const image = replayRecords(state.image, logged);
  if (imageBytes(image) > Math.max(context.bytesMax, imageBytes(state.image))) {
    return withoutChange(registryFull(context));
  }
  const { portion } = context;
  const addedBytes = imageBytes(image) - imageBytes(state.image);
  if (portion !== undefined && addedBytes > 0 && portion.used + addedBytes > portion.limit) {
    return withoutChange(portionUsedUp(portion));
  }
  return { state: { image }, batch: { kind: "data", records }, reply };
}

function decide(
  image: RegistryImage,
  command: RegistryCommand,
  context: RegistryContext,
): Change<ReplyTo<RegistryCommand>> | Failure {
  switch (command.kind) {
    case "registerSchema":
      return register(image, command);
    case "deleteSubject":
      return deleteSubject(image, command);
    case "deleteSchemaVersion":
      return deleteVersion(image, command);
    case "setCompatibility":
      return setCompatibility(image, command);
    case "clearCompatibility":
      return clearCompatibility(image, command);
    case "setRegistryMode":
      return setMode(image, command);
    case "clearRegistryMode":
      return clearMode(image, command);
    case "takeOverSchemaRegistry":
      return takeOver(image, context);
    default:
      return unreachable(command);
  }
}

/** Any record of ours clears `hasOtherWriter`. This one also preserves the highest id. */
function takeOver(
  { hasOtherWriter, maxId, uncommitted }: RegistryImage,
  { topicProblem }: RegistryContext,
): Change<RegistryDescription> | Failure {
  if (topicProblem !== null) return notPermitted(topicProblem);
  if (uncommitted.size > 0) {
    return notPermitted(
      `Another registry has an open transaction on ${schemasTopic}. Take over once it has ended.`,
    );
  }
  return {
    records: hasOtherWriter ? [{ kind: "maxId", value: maxId }] : [],
    reply: { hasOtherWriter: false, readOnlyReason: null },
  };
}

function registryFull({ bytesMax }: RegistryContext): Failure {
  return notPermitted(
    `The schema registry is full: it may use ${bytesMax} bytes of memory. Delete schemas ` +
      "permanently, or raise sordini.schema.registry.max.bytes (at most a quarter of the heap).",
  );
}

function portionUsedUp({ used, limit }: Portion): Failure {
  return notPermitted(
    `The schema registry is full for this principal, which uses ${used} of its ${limit} bytes. ` +
      "Delete schemas permanently, or raise sordini.schema.registry.max.bytes.",
  );
}
