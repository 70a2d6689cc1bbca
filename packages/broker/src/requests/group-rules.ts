import { type Failure, isFailure } from "@sordini/base";
import type { TopicPartitions } from "@sordini/coordinators";
import { type Decision, groupResource, splitItems, topicResource } from "@sordini/metadata";
import type { GroupRequest, ReplyOf } from "../groups/api.ts";
import type { Permissions } from "./authorizer.ts";
import type { AuditDescription, Operation } from "./operation.ts";
import type { Rule } from "./rules.ts";

// The parts of the operation table that consumer groups and share groups have in common.

export type CommandOf<Kind> = Extract<GroupRequest, { readonly kind: Kind }>;

/** Defines an operation that passes its request to the group's coordinator as a command. */
export function groupCommand<Kind extends GroupRequest["kind"]>(
  authorize: Rule<CommandOf<Kind>, ReplyOf<CommandOf<Kind>>>,
  audit?: AuditDescription<CommandOf<Kind>, ReplyOf<CommandOf<Kind>>>,
): Operation<CommandOf<Kind>, ReplyOf<CommandOf<Kind>>> {
  return {
    authorize,
    audit,
    async handle(command, { core, context }) {
      const call = core.groups.submit(command, context);
      context.pending?.add(call);
      const reply = await call.reply;
      context.pending?.delete(call);
      return reply;
    },
  };
}

type Heartbeat = CommandOf<"consumerHeartbeat" | "shareHeartbeat">;
type HeartbeatReply = ReplyOf<Heartbeat>;

/** Requires Read on the group, and Describe on each subscribed topic. */
export function authorizeHeartbeat<Request extends Heartbeat, Reply extends HeartbeatReply>(
  request: Request,
  permissions: Permissions,
): Decision<Request, Reply> {
  const denial =
    permissions.check("read", groupResource(request.groupId)) ??
    checkAll(request.subscribedTopicNames ?? [], (name) =>
      permissions.check("describe", topicResource(name)),
    );
  return denial ?? { request, amend: (reply) => withVisibleAssignment(reply, permissions) };
}

/** Omits the topics that the caller may no longer describe, until the group revokes them. */
function withVisibleAssignment<Reply extends HeartbeatReply>(
  reply: Reply,
  permissions: Permissions,
): Reply {
  const assignment = reply.assignment?.filter(({ topicId }) => {
    const name = permissions.metadata.topicName(topicId);
    return name !== undefined && permissions.allows("describe", topicResource(name));
  });
  return { ...reply, assignment: assignment ?? null };
}

interface Description {
  readonly members: readonly {
    readonly assigned: readonly TopicPartitions[];
    readonly target?: readonly TopicPartitions[];
  }[];
}

/** Requires Describe on each group, and on the topics that its members are assigned. */
export function authorizeDescriptions<D extends Description>(
  groupIds: readonly string[],
  permissions: Permissions,
): Decision<readonly string[], readonly (D | Failure)[]> {
  const groups = splitItems(groupIds, (groupId) =>
    permissions.check("describe", groupResource(groupId)),
  );
  return {
    request: groups.allowed,
    amend: (results) =>
      groups
        .merge(results, (_, denial) => denial)
        .map((described) => checkAssignedTopics(described, permissions) ?? described),
  };
}

/** Returns a denial if the description names a topic that the caller may not describe. */
function checkAssignedTopics(
  described: Description | Failure,
  permissions: Permissions,
): Failure | null {
  if (isFailure<Description>(described)) return null;
  const topicIds = described.members
    .flatMap(({ assigned, target = [] }) => [...assigned, ...target])
    .map(({ topicId }) => topicId)
    .filter((topicId) => permissions.metadata.topicName(topicId) !== undefined);
  return checkAll(topicIds, (topicId) => permissions.checkTopicId("describe", topicId));
}

/** Returns the first denial, or null. */
function checkAll(names: readonly string[], check: (name: string) => Failure | null) {
  for (const name of names) {
    const denial = check(name);
    if (denial !== null) return denial;
  }
  return null;
}
