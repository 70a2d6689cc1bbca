// This is the table of admin commands. Each file exports its types and one AdminCommandDefinition,
// which is named after the command's `kind`. `commands.ts` derives everything else from this list.

export * from "./alter-client-quotas.ts";
export * from "./alter-configs.ts";
export * from "./alter-reassignments.ts";
export * from "./alter-replication-factor.ts";
export * from "./alter-users.ts";
export * from "./create-acls.ts";
export * from "./create-partitions.ts";
export * from "./create-topics.ts";
export * from "./delete-acls.ts";
export * from "./delete-topics.ts";
export * from "./elect-leaders.ts";
export * from "./forget-object-store.ts";
export * from "./set-balancing.ts";
export * from "./set-broker-mode.ts";
export * from "./unregister-broker.ts";
export * from "./update-features.ts";
