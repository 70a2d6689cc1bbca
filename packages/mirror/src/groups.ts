import { eachInParallel } from "@sordini/base";
import type { GroupOffset, TopicPartition } from "@sordini/client";
import type { ListedGroup } from "@sordini/client/internal";
import { portableMetadataOf } from "@sordini/model";
import { asMirrorError } from "./errors.ts";
import { type Clusters, codeOf, nameOf, offsetIn, type Offsets, type Role } from "./side.ts";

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
  /** Leaves out all groups but this one. */
  readonly only?: string | undefined;
}

/** How many of the groups without an offset in a mirror one poll reads again. */
export const unrelatedPerPoll = 100;

/** Returns a group's offset in the partition of `other`, or -1 if it has none. */
export function offsetOf(group: Group | undefined, other: TopicPartition): number {
  return group?.offsets.get(nameOf(other))?.offset ?? -1;
}

/** Reads all groups of one cluster. The map is sorted by name. */
export async function readGroups(clusters: Clusters, role: Role, scope: GroupScope) {
  const groups: Group[] = [];
  await eachInParallel(await listGroups(clusters, role), async (listed) => {
    if (scope.only !== undefined && listed.group !== scope.only) return;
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

/**
 * Copies the offsets of the groups that have no members on Sordini, and returns what failed.
 * Between polls, `unrelated` keeps the groups without an offset in a mirror, least recently read
 * first, with whether each had members. They take turns, unless one starts or stops.
 */
export async function copyGroups(
  clusters: Clusters,
  scope: GroupScope,
  unrelated = new Map<string, boolean>(),
): Promise<string[]> {
  for (const group of [...unrelated.keys()].slice(0, unrelatedPerPoll)) unrelated.delete(group);
  const running = (await listGroups(clusters, "target")).filter(({ hasMembers }) => hasMembers);
  const moved = new Set(running.map(({ group }) => group));
  const problems: string[] = [];
  await eachInParallel(await listGroups(clusters, "source"), async (listed) => {
    // A queue's early workers must fail the promotion, or it would start without its offsets.
    if (listed.isQueue ? scope.isPolling : moved.has(listed.group)) return;
    if (unrelated.get(listed.group) === listed.hasMembers) return;
    unrelated.delete(listed.group);
    const read = () => readGroup(clusters, { ...listed, role: "source" }, scope);
    try {
      const original = await read();
      const { offsets, denial } = original;
      if (denial !== null && scope.isPolling) clusters.warn(denial);
      if (offsets.size > 0) {
        // If this commit of 20 overwrites the 25 that `promote` has just copied, no later poll
        // would repair it. The second pass does.
        if (await copyGroup(clusters, original, scope))
          await copyGroup(clusters, await read(), scope);
      } else unrelated.set(listed.group, listed.hasMembers);
    } catch (error) {
      if (scope.isPolling && codeOf(error) === "NON_EMPTY_GROUP") return;
      problems.push(`Cannot copy group "${listed.group}". ${asMirrorError(error).message}`);
    }
  });
  return problems;
}

/** Returns true if it has committed. */
async function copyGroup(clusters: Clusters, original: Group, scope: GroupScope) {
  const copy = await readGroup(clusters, { ...original, role: "target" }, scope);
  const changes = changesOf(original, copy, scope.ends);
  if (changes.length === 0) return false;
  await clusters.target.call((calls) => calls.writeOffsets(original, changes));
  return true;
}

/** Offsets only move forward, because a group that is ahead may have moved and be restarting. */
function changesOf(original: Group, copy: Group, ends: Offsets): GroupOffset[] {
  return [...original.offsets].flatMap(([name, each]) => {
    const [end, old] = [offsetIn(ends, each), offsetOf(copy, each)];
    const offset = Math.min(each.offset, end);
    const metadata = portableMetadataOf(each.metadata, end);
    const hasNewMetadata = offset === old && metadata !== copy.offsets.get(name)?.metadata;
    return offset > old || hasNewMetadata ? { ...each, offset, metadata } : [];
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
      denial = `Group "${listed.group}" is left out. ${asMirrorError(error).message}`;
      return [];
    });
  const { selected = [], other = [] } = Object.groupBy(all, (each) =>
    ends.has(nameOf(each)) ? "selected" : "other",
  );
  const offsets = new Map(selected.map((each) => [nameOf(each), each]));
  return { ...listed, offsets, denial, otherTopics: [...new Set(other.map(({ topic }) => topic))] };
}
