import { isFailure, unreachable, utf8Decode } from "@sordini/base";
import type { Image as ClusterImage } from "@sordini/metadata";
import { readAssignment, subscribedTopics } from "../../src/groups/consumer-protocol.ts";
import type {
  CoordinatorRecord,
  CoordinatorState,
  GroupReply,
  JoinGroupReply,
  TopicPartitions,
} from "../../src/groups/index.ts";
import { classicGroupOf, consumerGroupOf, membershipOf, stateOf } from "../../src/groups/index.ts";

/** Replaces the UUID in generated member ids by a counter: "anna.1", "anna.2". */
export class Names {
  readonly #shown = new Map<string, string>();
  readonly #counts = new Map<string, number>();

  of(memberId: string): string {
    const known = this.#shown.get(memberId);
    if (known !== undefined) return known;
    if (!/-[\w-]{22}$/.test(memberId)) return memberId || "(empty id)";
    const name = memberId.slice(0, -23);
    const count = (this.#counts.get(name) ?? 0) + 1;
    this.#counts.set(name, count);
    this.#shown.set(memberId, `${name}.${count}`);
    return `${name}.${count}`;
  }

  /** Replaces all member ids in a message. */
  in(text: string): string {
    return text.replaceAll(/[\w.]+-[\w-]{22}(?![\w-])/g, (memberId) => this.of(memberId));
  }
}

interface RenderContext {
  readonly names: Names;
  readonly coordinator: { readonly cluster: ClusterImage };
}

export function renderRecord(
  record: CoordinatorRecord,
  { names, coordinator }: RenderContext,
): string {
  const { cluster } = coordinator;
  switch (record.kind) {
    case "consumerGroupMetadata": {
      const { key, value } = record;
      return value === null ? `${key.groupId} is gone` : `${key.groupId} epoch=${value.epoch}`;
    }
    case "consumerGroupPartitionMetadata": {
      const topics = record.value?.topics ?? [];
      return `topics ${topics.map((topic) => `${topic.topicName}:${topic.numPartitions}`).join()}`;
    }
    case "consumerGroupMemberMetadata": {
      const { key, value } = record;
      if (value === null) return `${names.of(key.memberId)} is gone`;
      const pattern = value.subscribedTopicRegex;
      const wanted = [...value.subscribedTopicNames, ...(pattern === null ? [] : [`/${pattern}/`])];
      const protocol = value.classicMemberMetadata === null ? "" : " (classic)";
      return `${names.of(key.memberId)} subscribes to ${wanted.join()}${protocol}`;
    }
    case "consumerGroupTargetAssignmentMetadata":
      return `targets of epoch ${record.value?.assignmentEpoch ?? "none"}`;
    case "consumerGroupTargetAssignmentMember": {
      const { key, value } = record;
      if (value === null) return `${names.of(key.memberId)} has no target`;
      return `${names.of(key.memberId)} target ${renderPartitions(value.topicPartitions, cluster)}`;
    }
    case "consumerGroupCurrentMemberAssignment": {
      const { key, value } = record;
      if (value === null) return `${names.of(key.memberId)} has nothing`;
      const { memberEpoch, state, assignedPartitions, partitionsPendingRevocation } = value;
      const assigned = renderPartitions(assignedPartitions, cluster);
      const revoked = renderPartitions(partitionsPendingRevocation, cluster);
      const todo = ["", `, revoking ${revoked}`, ", waiting for more"][state] ?? "?";
      return `${names.of(key.memberId)} epoch=${memberEpoch} has ${assigned}${todo}`;
    }
    case "groupMetadata": {
      const { key, value } = record;
      if (value === null) return `${key.group} is gone`;
      const { generation, protocol, leader, members, currentStateTimestamp } = value;
      if (leader === null) return `${key.group} generation=${generation} empty`;
      const isAssigned = currentStateTimestamp !== -1;
      const shown = members.map(({ memberId, assignment }) =>
        isAssigned ? `${names.of(memberId)}=${renderAssignment(assignment)}` : names.of(memberId),
      );
      const summary = `generation=${generation} protocol=${protocol} leader=${names.of(leader)}`;
      return `${key.group} ${summary}: ${shown.join(" ")}`;
    }
    case "offsetCommit": {
      const { key, value } = record;
      const name = `${key.group} ${key.topic}-${key.partition}`;
      return value === null ? `${name} is gone` : `${name} at ${value.offset}`;
    }
    case "shareGroup":
    case "shareMember":
    case "shareTopic":
    case "shareProgress":
    case "sharePage":
      return JSON.stringify(record);
    default:
      return unreachable(record);
  }
}

/** Renders partitions as "flights-0,1 trains-0". */
export function renderPartitions(
  topics: readonly TopicPartitions[],
  cluster: ClusterImage,
): string {
  const shown = topics.map(({ topicId, partitions }) => {
    return `${cluster.topics.get(topicId)?.name ?? "?"}-${partitions.join()}`;
  });
  return shown.toSorted().join(" ") || "nothing";
}

/** Most scripts use plain text as the assignment, which is opaque to a classic coordinator. */
function renderAssignment(assignment: Uint8Array): string {
  const named = readAssignment(assignment);
  if (named === null) return utf8Decode(assignment);
  return named.map(({ topic, partitions }) => `${topic}-${partitions.join()}`).join(" ");
}

export function renderReply(reply: GroupReply, names: Names): string {
  if (isFailure(reply)) return `${reply.error}: ${names.in(reply.message)}`;
  switch (reply.kind) {
    case "joinGroup":
      return renderJoin(reply, names);
    case "syncGroup":
      return `has ${renderAssignment(reply.assignment) || "nothing"}`;
    case "leaveGroup":
      return reply.members
        .map(({ memberId, instanceId, failure }) => {
          const who = memberId === "" ? `instance ${instanceId}` : names.of(memberId);
          return failure === null ? `${who} has left` : `${who}: ${failure.error}`;
        })
        .join(", ");
    case "consumerHeartbeat":
      return `epoch ${reply.memberEpoch}`;
    case "commitOffsets":
    case "deleteOffsets":
      return reply.offsets
        .map(({ topic, partition, failure }) => {
          return failure === null
            ? `${topic}-${partition} ok`
            : `${failure.error}: ${failure.message}`;
        })
        .join(", ");
    case "remaining":
      return reply.remaining === 0 ? "ok" : `${reply.remaining} are left`;
    case "done":
      return "ok";
    case "shareHeartbeat":
    case "shareOffsets":
    case "loadShareState":
      return JSON.stringify(reply);
    default:
      return unreachable(reply);
  }
}

function renderJoin(reply: JoinGroupReply, names: Names): string {
  const { memberId, generation, protocol, leader, members, skipAssignment } = reply;
  const summary = `is ${names.of(memberId)} in generation ${generation}`;
  if (leader === "") return `${summary}, led by the coordinator`;
  if (leader !== memberId) return `${summary}, led by ${names.of(leader)}`;
  const others = members.map(
    (member) => `${names.of(member.memberId)} (${subscribedTopics(member.metadata)?.join()})`,
  );
  const task = skipAssignment ? "leads and skips the assignment" : `assigns by ${protocol}`;
  return `${summary}, ${task}: ${others.join(" ")}`;
}

/** Renders the group's state and members. "..." marks a member that waits for a response. */
export function renderGroup(
  state: CoordinatorState,
  groupId: string,
  names: Names,
): readonly string[] {
  const membership = membershipOf(state, groupId);
  const consumerGroup = consumerGroupOf(state.image, groupId);
  if (consumerGroup !== undefined) {
    const { epoch, members: known } = consumerGroup;
    const summary = [
      stateOf(state, groupId),
      `epoch=${epoch}`,
      ...known
        .keys()
        .map((id) => names.of(id))
        .toSorted(),
    ];
    return [`  ${groupId} ${summary.join(" ")}`];
  }
  const generation = classicGroupOf(state.image, groupId)?.generation ?? 0;
  const members = membership.members.keys().map((memberId) => {
    const waits = membership.round?.waiting.has(memberId) === true ? "..." : "";
    return `${names.of(memberId)}${waits}`;
  });
  const shown = [stateOf(state, groupId), `generation=${generation}`, ...members.toSorted()];
  return [`  ${groupId} ${shown.join(" ")}`];
}
