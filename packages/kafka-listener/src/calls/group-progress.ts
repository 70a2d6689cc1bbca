import { type Failure, failure, isFailure, quoted, sleep } from "@sordini/base";
import { noSuchGroup, readAssignment } from "@sordini/coordinators";
import { groupResource, topicResource } from "@sordini/metadata";
import { decodeCommitNote } from "@sordini/model";
import type { CallRequest, GroupPositions, TimedCommit } from "@sordini/model/calls";
import { assignmentBytesPerTickMax } from "../limits.ts";
import { resultAt } from "../translate/outcome.ts";
import type { Scope } from "./scope.ts";

type ProgressScope = Scope<"describeGroupProgress">;

/** Describes the members and the committed offsets of several groups. */
export async function describeGroupProgress(
  { groupIds }: CallRequest<"describeGroupProgress">,
  scope: ProgressScope,
): Promise<Uint8Array | Failure> {
  const { broker, context, encode } = scope;
  // The response would repeat all offsets of a group that is named twice.
  const repeated = groupIds.find((groupId, index) => groupIds.indexOf(groupId) !== index);
  if (repeated !== undefined) {
    const denial = broker.checkPermission(context.caller, "describe", groupResource(repeated));
    const message = `The request names the group ${quoted(repeated)} more than once`;
    return denial ?? failure("INVALID_REQUEST", message);
  }
  const commits = await Promise.all(groupIds.map((id) => commitsOf(id, scope)));
  const groups: GroupPositions[] = [];
  // The groups are described one at a time, because each may have megabytes of assignments.
  for (const [index, id] of groupIds.entries()) {
    groups.push({ members: await membersOf(id, scope), commits: resultAt(commits, index) });
  }
  return encode(groups);
}

async function membersOf(
  groupId: string,
  scope: ProgressScope,
): Promise<GroupPositions["members"]> {
  const { broker, context } = scope;
  const group = resultAt(await broker.describeGroups([groupId], context), 0);
  if (isFailure(group)) return group;
  if (group.state === "Dead") return noSuchGroup(groupId);
  if (group.type === "classic") {
    const consumers = group.protocolType === "consumer" ? group.members : [];
    const topics = await assignedTopics(consumers, scope);
    return { count: group.members.length, topics };
  }
  const described = resultAt(await broker.describeConsumerGroups([groupId], context), 0);
  if (isFailure(described)) return described;
  const ids = described.members.flatMap(({ assigned }) => assigned.map(({ topicId }) => topicId));
  const topics = [...new Set(ids)].flatMap((id) => broker.metadata.topicName(id) ?? []);
  return { count: described.members.length, topics };
}

/** A member can assign any names, so this returns only real topics that the caller may describe. */
async function assignedTopics(
  members: readonly { readonly assignment: Uint8Array }[],
  { broker, timers, context: { caller } }: ProgressScope,
): Promise<string[]> {
  const topics = new Set<string>();
  let bytes = 0;
  for (const { assignment } of members) {
    for (const { topic } of readAssignment(assignment) ?? []) {
      if (topics.has(topic) || !broker.isAllowed(caller, "describe", topicResource(topic)))
        continue;
      if (!isFailure(broker.resolveTopic(topic, caller, "describe"))) topics.add(topic);
    }
    bytes += assignment.length;
    if (bytes < assignmentBytesPerTickMax) continue;
    bytes = 0;
    await sleep(timers, 0);
  }
  return [...topics];
}

async function commitsOf(
  groupId: string,
  { broker, context }: ProgressScope,
): Promise<GroupPositions["commits"]> {
  const query = { groupId, partitions: null, member: null, requireStable: false };
  const fetched = resultAt(await broker.fetchOffsets([query], context), 0);
  if (isFailure(fetched)) return fetched;
  const failed = fetched.find((each) => each.failure !== undefined)?.failure;
  if (failed !== undefined) return failed;
  return fetched.flatMap(({ topic, partition, committed }) => {
    if (!committed || committed.offset < 0) return [];
    const { offset, committedAt: committedAtMs } = committed;
    return { topic, partition, offset, committedAtMs, keys: keysOf(committed) };
  });
}

function keysOf({ offset, metadata }: { offset: number; metadata: string }): TimedCommit["keys"] {
  // Few notes have this field, and a group may have thousands that are costly to decode.
  const note = metadata.includes('"held":') ? decodeCommitNote(metadata) : null;
  if (note?.held === undefined || note.offset !== offset) return undefined;
  const { frontier, waitingKeys, idleMs } = note.held;
  return { frontier, waitingKeys, idleMs };
}
