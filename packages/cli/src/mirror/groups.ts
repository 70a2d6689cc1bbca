import type { GroupOffset, TopicPartition } from "@sordini/client";
import type { ListedGroup } from "@sordini/client/internal";
import { portableMetadataOf } from "@sordini/model";
import { eachConcurrently } from "@sordini/object-storage/restore";
import {
  asUserError,
  type Clusters,
  codeOf,
  nameOf,
  offsetIn,
  type Offsets,
  type Role,
} from "./side.ts";

/** A consumer group or a queue on one cluster. */
export interface Group extends ListedGroup {
  /** The offsets in the selected partitions, by `nameOf` the partition. */
  readonly offsets: ReadonlyMap<string, GroupOffset>;
  /** The other topics in which it has offsets. */
  readonly otherTopics: readonly string[];
  /** Says why the group is left out, if the login may not read its offsets. */
  readonly denial: string | null;
}

export interface GroupScope {
  /** The selected partitions, with the offsets beyond which no group is moved. */
  readonly ends: Offsets;
  /**
   * True for the polling of `run`. It leaves out queues, which cannot use a mirror, and does not
   * wait for the transactions that a stopped group has left open.
   */
  readonly isPolling?: boolean;
}

/** What each state of a group means for the user. */
export const groupStates = {
  ready: "It can start on Sordini.",
  running: "It has members on the source. Stop them before you start it on Sordini.",
  behind: "Its last offsets have not been copied yet.",
  ahead:
    "It is ahead on Sordini. Unless it has moved, it would skip records. `sordini group " +
    "delete-offsets` makes the mirror copy its offsets again.",
  "too-old": "It has not reached the start of the copy, so it would skip records on Sordini.",
  moved: "It has members on Sordini.",
  split: "It has members on both clusters, which handle the same records. Stop those of one.",
  queue: "Its workers can start on Sordini after the promotion.",
} as const;

export type GroupState = keyof typeof groupStates;

/** Compares a group on the source with the same one on Sordini, which must have been read first. */
export function stateOf(original: Group, copy: Group | undefined, ends: Offsets): GroupState {
  if (copy?.hasMembers) return original.hasMembers ? "split" : "moved";
  const isAhead = [...(copy?.offsets ?? [])].some(
    ([name, { offset }]) => offset > (original.offsets.get(name)?.offset ?? 0),
  );
  if (isAhead) return "ahead";
  if (original.hasMembers) return "running";
  if (original.isQueue) return "queue";
  return isBehind(original, copy, ends) ? "behind" : "ready";
}

export function isBehind(original: Group, copy: Group | undefined, ends: Offsets): boolean {
  return [...original.offsets.values()].some(
    (each) => offsetOf(copy, each) < Math.min(each.offset, offsetIn(ends, each)),
  );
}

/** The partitions whose copies start later than their originals. */
export type LateStarts = readonly (TopicPartition & { readonly start: number })[];

export function isTooOld({ offsets }: Group, starts: LateStarts): boolean {
  return starts.some((each) => (offsets.get(nameOf(each))?.offset ?? Infinity) < each.start);
}

/** Returns a group's offset in the partition of `other`, or -1 if it has none. */
export function offsetOf(group: Group | undefined, other: GroupOffset): number {
  return group?.offsets.get(nameOf(other))?.offset ?? -1;
}

/** Reads all groups of one cluster. The map is sorted by name. */
export async function readGroups(clusters: Clusters, role: Role, scope: GroupScope) {
  const groups: Group[] = [];
  await eachConcurrently(await listGroups(clusters, role), async (listed) => {
    groups.push(await readGroup(clusters, { ...listed, role }, scope));
  });
  groups.sort((a, b) => (a.group < b.group ? -1 : 1));
  return new Map(groups.map((each) => [each.group, each]));
}

/** Returns the groups that have offsets in the selected partitions. */
export function readersAmong(groups: ReadonlyMap<string, Group>): Group[] {
  return [...groups.values()].filter(({ offsets }) => offsets.size > 0);
}

export function denialsAmong(groups: ReadonlyMap<string, Group>): string[] {
  return [...groups.values()].flatMap(({ denial }) => denial ?? []);
}

/** Copies the offsets of the groups that have no members on Sordini, and returns what failed. */
export async function copyGroups(clusters: Clusters, scope: GroupScope): Promise<string[]> {
  const running = (await listGroups(clusters, "target")).filter(({ hasMembers }) => hasMembers);
  const moved = new Set(running.map(({ group }) => group));
  const problems: string[] = [];
  await eachConcurrently(await listGroups(clusters, "source"), async (listed) => {
    // A queue's early workers must fail the promotion, or it would start without its offsets.
    if (listed.isQueue ? scope.isPolling : moved.has(listed.group)) return;
    try {
      // If this commit of 20 overwrites the 25 that `promote` has just copied, no later poll would
      // repair it. The second pass does.
      if (await copyGroup(clusters, listed, scope)) await copyGroup(clusters, listed, scope);
    } catch (error) {
      if (scope.isPolling && codeOf(error) === "NON_EMPTY_GROUP") return;
      problems.push(`Cannot copy group "${listed.group}". ${asUserError(error).message}`);
    }
  });
  return problems;
}

/** Returns true if it has committed. */
async function copyGroup(clusters: Clusters, listed: ListedGroup, scope: GroupScope) {
  const original = await readGroup(clusters, { ...listed, role: "source" }, scope);
  if (original.denial !== null && scope.isPolling) clusters.warn(original.denial);
  if (original.offsets.size === 0) return false;
  const copy = await readGroup(clusters, { ...listed, role: "target" }, scope);
  let changes = changesOf(original, copy, scope.ends);
  if (changes.some((each) => each.offset < offsetOf(copy, each))) {
    // Since the source was read, the group may have committed again, or even have moved.
    const all = await listGroups(clusters, "source");
    const hasMembers = all.some((each) => each.group === listed.group && each.hasMembers);
    const current = await readGroup(clusters, { ...listed, hasMembers, role: "source" }, scope);
    changes = changesOf(current, copy, scope.ends);
  }
  if (changes.length === 0) return false;
  await clusters.target.call((calls) => calls.writeOffsets(listed, changes));
  return true;
}

/**
 * While a group has members on the source, its offsets there are right. Otherwise it may have moved
 * and be restarting, so its offsets on Sordini only move forward.
 */
function changesOf(original: Group, copy: Group, ends: Offsets): GroupOffset[] {
  return [...original.offsets].flatMap(([name, each]) => {
    const [end, old] = [offsetIn(ends, each), offsetOf(copy, each)];
    const offset = Math.min(each.offset, end);
    const metadata = portableMetadataOf(each.metadata, end);
    const isRewound = original.hasMembers && each.offset < old;
    const hasNewMetadata = offset === old && metadata !== copy.offsets.get(name)?.metadata;
    return offset > old || isRewound || hasNewMetadata ? { ...each, offset, metadata } : [];
  });
}

function listGroups(clusters: Clusters, role: Role): Promise<ListedGroup[]> {
  return clusters[role].call((calls) => calls.listGroups());
}

async function readGroup(
  clusters: Clusters,
  { role, ...listed }: ListedGroup & { readonly role: Role },
  { ends, isPolling = false }: GroupScope,
): Promise<Group> {
  let denial: string | null = null;
  const all = await clusters[role]
    .call(async (calls) => {
      // Another team's open transaction must not hold up the command.
      const stored = await calls.readOffsets(listed, { requireStable: false });
      const isOther = stored.length > 0 && !stored.some((each) => ends.has(nameOf(each)));
      if (isPolling || listed.hasMembers || isOther) return stored;
      return calls.readOffsets(listed, { requireStable: true });
    })
    .catch((error: unknown) => {
      // A login with Describe on the cluster is also shown the groups of other teams.
      if (codeOf(error) !== "GROUP_AUTHORIZATION_FAILED") throw error;
      denial = `Group "${listed.group}" is left out. ${asUserError(error).message}`;
      return [];
    });
  const { selected = [], other = [] } = Object.groupBy(all, (each) =>
    ends.has(nameOf(each)) ? "selected" : "other",
  );
  const offsets = new Map(selected.map((each) => [nameOf(each), each]));
  return { ...listed, offsets, denial, otherTopics: [...new Set(other.map(({ topic }) => topic))] };
}
