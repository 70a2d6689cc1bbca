import {
  type AdminCommand,
  adminCommands,
  auditedCluster,
  type CommandReply,
  type QuorumChange,
  type QuorumVoters,
  type ReplyTo,
} from "@sordini/metadata";
import type { NodeCore } from "./core.ts";
import { type Operation, operation } from "./operation.ts";
import { mutationRules } from "./quota-rules.ts";
import { onCluster } from "./rules.ts";

// The operations that the broker forwards to the active controller. Each completes when this
// broker's own metadata shows its effect (`MetadataSync.submit`).

type AdminOperations = {
  readonly [C in AdminCommand as C["kind"]]: Operation<C, ReplyTo<C>, NodeCore>;
};

const forwarding: Omit<Operation<AdminCommand, CommandReply, NodeCore>, "authorize"> = {
  audit(command, reply) {
    if ("validateOnly" in command && command.validateOnly) return [];
    // The compiler cannot tell that the definition for `command.kind` accepts this command.
    return adminCommands[command.kind].audit(command as never, reply as never);
  },
  cost: "command",
  handle(command, { core, context }) {
    if (command.kind !== "alterConfigs") return core.sync.submit(command, context);
    // Scripts make Kafka reload a key store by setting its location again (KIP-226). Stores reload
    // by themselves here, so such a change becomes a reset, which succeeds and stores nothing.
    const changes = command.changes.map((change) =>
      core.view.repeatsStoreSetting(change) ? { ...change, value: null } : change,
    );
    return core.sync.submit({ ...command, changes }, context);
  },
};

/** A row for every admin command. Its permissions come from the command's definition. */
export const adminOperations = Object.fromEntries(
  Object.entries(adminCommands).map(([kind, { authorize }]) => [
    kind,
    { ...forwarding, quota: mutationRules[kind], authorize },
  ]),
) as unknown as AdminOperations;

/** Adds a voter to the controller quorum, or removes one (KIP-853). */
export const changeQuorum = operation<QuorumChange, QuorumVoters, NodeCore>({
  authorize: onCluster("alter"),
  audit: ({ kind, peer }) => [
    {
      resource: auditedCluster,
      detail: `${kind === "addVoter" ? "add" : "remove"} voter ${peer.nodeId}`,
    },
  ],
  handle: (change, { core, context }) => core.client.changeQuorum(change, context),
});
