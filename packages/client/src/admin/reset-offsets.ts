import { quoted } from "@sordini/base";
import { adminService } from "@sordini/rpc";
import { askCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-questions.ts";
import { listOffsets, timestampOf } from "../cluster/offsets.ts";
import { SordiniError } from "../errors.ts";
import { checkArray, checkNumbers, refuseUnknown } from "../options.ts";
import type { GroupReset, ResetOffset, ResetPosition } from "../types/group-admin.ts";
import type { TopicPartition } from "../types/topic.ts";
import {
  type Bounds,
  changeOffsets,
  clamped,
  findBounds,
  isCommitted,
  storedOffsets,
} from "./group-offsets.ts";
import { checkGroup, describeGroup } from "./groups.ts";
import { settled } from "./items.ts";
import { byPlace, inOrder, placeName, placesOf, toPlace } from "../cluster/places.ts";

// A reset is planned here as plain offsets, all checked before any is committed. So a dry run is
// the same code, and a request that is sent twice does not shift twice.

type Goal =
  | { readonly offset: number }
  | { readonly shiftBy: number }
  /** Or one of `offsetKinds`. */
  | { readonly timestampMs: number };

type Target = TopicPartition & Goal;

/** See `Admin.resetGroupOffsets`. */
export async function resetOffsets(
  context: LeadersContext,
  groupId: string,
  { reset, validateOnly }: { readonly reset: GroupReset; readonly validateOnly: boolean },
): Promise<ResetOffset[]> {
  checkGroup(groupId);
  if (groupId === "") throw new SordiniError("INVALID_GROUP_ID", "the group's name is empty");
  const targets = await targetsOf(context, groupId, reset);
  await refuseActive(context, groupId);
  const planned = await plan(context, groupId, targets);
  if (validateOnly || planned.length === 0) return planned;
  return changeOffsets(planned, (offsets) =>
    askCoordinator(context, adminService.alterGroupOffsets, { groupId, offsets }),
  );
}

async function targetsOf(
  context: LeadersContext,
  group: string,
  reset: GroupReset,
): Promise<Target[]> {
  refuseUnknown(reset, { what: "a reset", known: ["to", "topics", "offsets"] });
  if ("offsets" in reset) {
    refuseUnknown(reset, { what: "a reset to given offsets", known: ["offsets"] });
    return givenTargets(reset.offsets);
  }
  const { to, topics } = reset;
  const goal = goalOf(to);
  // A partition that was added a moment ago must not be left out.
  if (topics !== undefined) await context.metadata.tryRefresh();
  const places = await (topics === undefined
    ? storedOffsets(context, group)
    : placesOf(context, topics));
  if (topics === undefined && places.length === 0) {
    const what = `group ${quoted(group)} has no committed offsets: name the topics to reset`;
    throw new SordiniError("GROUP_ID_NOT_FOUND", what);
  }
  return inOrder(places.map((place) => ({ ...toPlace(place), ...goal })));
}

function givenTargets(offsets: readonly (TopicPartition & { offset: number })[]): Target[] {
  checkArray(offsets, "offsets");
  const seen = new Set<string>();
  return offsets.map((given) => {
    const place = toPlace(given);
    const name = placeName(place);
    checkNumbers(given, { offset: 0 });
    if (seen.has(name)) {
      throw new SordiniError("INVALID_REQUEST", `${name} is named twice; name it once`, place);
    }
    seen.add(name);
    return { ...place, offset: given.offset };
  });
}

function goalOf(to: ResetPosition): Goal {
  if (typeof to === "object" && to !== null && "shiftBy" in to) {
    checkNumbers(to, { shiftBy: Number.MIN_SAFE_INTEGER });
    return { shiftBy: to.shiftBy };
  }
  const timestampMs = timestampOf(to);
  if (timestampMs !== undefined) return { timestampMs };
  checkNumbers({ to }, { to: 0 });
  return { offset: to as number };
}

/** For a dry run, and to say who it is. A member that joins later is noticed by the coordinator. */
async function refuseActive(context: LeadersContext, group: string): Promise<void> {
  const described = await settled(group, describeGroup(context, group));
  if (described.error?.code === "GROUP_ID_NOT_FOUND") return;
  if (described.error !== null) throw described.error;
  const [first, ...others] = described.value.members;
  if (first === undefined) return;
  const more = others.length === 0 ? "" : ` and ${others.length} more`;
  const who = `${quoted(first.clientId)} at ${first.host}${more}`;
  const isStatic = described.value.members.some(({ instanceId }) => instanceId !== null);
  const wait = isStatic ? "; one with an instance id stays until its session has timed out" : "";
  const what = `group ${quoted(group)} has members, ${who}: stop them first${wait}`;
  throw new SordiniError("NON_EMPTY_GROUP", what);
}

async function plan(
  context: LeadersContext,
  group: string,
  targets: readonly Target[],
): Promise<ResetOffset[]> {
  const committed = byPlace((await storedOffsets(context, group)).filter(isCommitted));
  // The ends first: what is written before the answer about a time is then not passed over.
  const logs = (await findBounds(context, targets)).map((log) => {
    if (log instanceof SordiniError) throw log;
    return log;
  });
  const timed = targets.filter((target) => "timestampMs" in target);
  const found = byPlace(await listOffsets(context, timed));
  return targets.map((target, index) => {
    const log = logs[index] as Bounds;
    const previousOffset = committed.get(placeName(target))?.offset ?? null;
    const foundOffset = found.get(placeName(target))?.offset ?? -1;
    const offset = offsetOf(target, { log, previousOffset, foundOffset });
    return { ...toPlace(target), previousOffset, offset, endOffset: Math.max(log.end, offset) };
  });
}

interface Facts {
  readonly log: Bounds;
  readonly previousOffset: number | null;
  /** At the target's time; -1: no record is that new. */
  readonly foundOffset: number;
}

function offsetOf(target: Target, { log, previousOffset, foundOffset }: Facts): number {
  if ("timestampMs" in target) return foundOffset < 0 ? log.end : foundOffset;
  const name = placeName(target);
  if ("shiftBy" in target) {
    if (previousOffset !== null) return clamped(previousOffset + target.shiftBy, log);
    const what = `${name} has no committed offset to shift; name only partitions that have one`;
    throw new SordiniError("INVALID_REQUEST", what, target);
  }
  if (clamped(target.offset, log) === target.offset) return target.offset;
  const what = `${name} can be reset to ${log.start} through ${log.end}, not to ${target.offset}`;
  throw new SordiniError("OFFSET_OUT_OF_RANGE", what, target);
}
