import type { Failure } from "@sordini/base";
import type {
  AdminCommand,
  CreatePartitions,
  CreateTopics,
  QuorumChange,
  QuorumVoters,
  ReplyTo,
} from "@sordini/metadata";
import { cluster, resourceOfConfig, topic } from "./authorizer.ts";
import { type Operation, operation } from "./operation.ts";
import { type Decision, onCluster, splitItems } from "./rules.ts";

// The operations that the broker forwards to the active controller. Each completes when this
// broker's own metadata shows its effect (`MetadataSync.submit`).

type CommandOf<Kind> = Extract<AdminCommand, { readonly kind: Kind }>;
type RowOf<Kind> = Operation<CommandOf<Kind>, ReplyTo<CommandOf<Kind>>>;

/** A row for every admin command. The type makes a missing row a compile error. */
export const adminOperations: { readonly [Kind in AdminCommand["kind"]]: RowOf<Kind> } = {
  createTopics: forwarded<"createTopics">({
    authorize: (command, permissions) =>
      permissions.allows("create", cluster)
        ? null
        : eachTopic(command, (name) => permissions.check("create", topic(name))),
  }),

  createPartitions: forwarded<"createPartitions">({
    authorize: (command, permissions) =>
      eachTopic(command, (name) => permissions.check("alter", topic(name))),
  }),

  deleteTopics: forwarded<"deleteTopics">({
    authorize(command, permissions) {
      if (permissions.allows("delete", cluster)) return null;
      const names = splitItems(command.names, (name) => permissions.check("delete", topic(name)));
      const ids = splitItems(command.topicIds, (id) => permissions.checkTopicId("delete", id));
      const count = names.allowed.length;
      return {
        request: { ...command, names: names.allowed, topicIds: ids.allowed },
        amend: ({ kind, topics }) => ({
          kind,
          topics: [
            ...names.merge(topics, (name, denial) => ({ name, topicId: null, ...denial })),
            ...ids.merge(topics.slice(count), (topicId, denial) => {
              return { name: null, topicId, ...denial };
            }),
          ],
        }),
      };
    },
  }),

  alterConfigs: forwarded<"alterConfigs">({
    authorize(command, permissions) {
      const { changes, replaced = [] } = command;
      const denied = new Map<string, ReplyTo<typeof command>["results"][number]>();
      const isAllowed = (resource: (typeof replaced)[number]): boolean => {
        const denial = permissions.check("alterConfigs", resourceOfConfig(resource));
        if (denial !== null)
          denied.set(`${resource.type} ${resource.name}`, { resource, ...denial });
        return denial === null;
      };
      return {
        request: {
          ...command,
          changes: changes.filter(({ resource }) => isAllowed(resource)),
          replaced: replaced.filter(isAllowed),
        },
        amend: ({ kind, results }) => ({ kind, results: [...results, ...denied.values()] }),
      };
    },
  }),

  electLeaders: forwarded<"electLeaders">({
    authorize: onCluster("alter"),
  }),

  unregisterBroker: forwarded<"unregisterBroker">({ authorize: onCluster("alter") }),

  finalizeMetadataVersion: forwarded<"finalizeMetadataVersion">({ authorize: onCluster("alter") }),
};

/** Adds a voter to the controller quorum, or removes one (KIP-853). */
export const changeQuorum = operation<QuorumChange, QuorumVoters>({
  authorize: onCluster("alter"),
  handle: (change, { core, context }) => core.client.changeQuorum(change, context),
});

/** Returns the row of a command whose handler forwards it to the active controller. */
function forwarded<Kind extends AdminCommand["kind"]>({
  authorize,
}: Pick<RowOf<Kind>, "authorize">): RowOf<Kind> {
  return {
    authorize,
    cost: "command",
    handle: (command, { core, context }) => core.sync.submit(command, context),
  };
}

/** Restricts a command to the topics that pass `check`. The others fail one by one. */
function eachTopic<Command extends CreateTopics | CreatePartitions>(
  command: Command,
  check: (name: string) => Failure | null,
): Decision<Command, ReplyTo<Command>> {
  type Named = { readonly name: string };
  const { allowed, merge } = splitItems<Named>(command.topics, ({ name }) => check(name));
  if (allowed.length === command.topics.length) return null;
  const replyWith = (results: readonly Named[]) => {
    const topics = merge(results, ({ name }, denial) => ({ name, ...denial }));
    return { kind: command.kind, topics } as unknown as ReplyTo<Command>;
  };
  if (allowed.length === 0) return { response: replyWith([]) };
  return { request: { ...command, topics: allowed }, amend: ({ topics }) => replyWith(topics) };
}
