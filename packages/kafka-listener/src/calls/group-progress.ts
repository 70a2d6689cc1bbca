import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import { noSuchGroup, readAssignment } from "@sordini/coordinators";
import { groupResource } from "@sordini/metadata";
import type { CallRequest, GroupPositions } from "@sordini/model/calls";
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
  const groups = groupIds.map(async (id) => {
    const [members, commits] = await Promise.all([membersOf(id, scope), commitsOf(id, scope)]);
    return { members, commits };
  });
  return encode(await Promise.all(groups));
}

async function membersOf(
  groupId: string,
  { broker, context }: ProgressScope,
): Promise<GroupPositions["members"]> {
  const group = resultAt(await broker.describeGroups([groupId], context), 0);
  if (isFailure(group)) return group;
  if (group.state === "Dead") return noSuchGroup(groupId);
  if (group.type === "classic") {
    const consumers = group.protocolType === "consumer" ? group.members : [];
    const assigned = consumers.flatMap(({ assignment }) => readAssignment(assignment) ?? []);
    const topics = [...new Set(assigned.map(({ topic }) => topic))];
    return { count: group.members.length, topics };
  }
  const described = resultAt(await broker.describeConsumerGroups([groupId], context), 0);
  if (isFailure(described)) return described;
  const ids = described.members.flatMap(({ assigned }) => assigned.map(({ topicId }) => topicId));
  const topics = [...new Set(ids)].flatMap((id) => broker.metadata.topicName(id) ?? []);
  return { count: described.members.length, topics };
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
    return { topic, partition, offset: committed.offset, committedAtMs: committed.committedAt };
  });
}
