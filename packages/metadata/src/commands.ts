import type { AdminCommandDefinition } from "./admin/definition.ts";
import * as definitions from "./admin/index.ts";
import type {
  AllocateProducerIdsReply,
  AlterPartitionReply,
  BrokerCommand,
  ConfirmMoves,
  ConfirmMovesReply,
  ElectByLogs,
  ElectByLogsReply,
  DegradeBrokerReply,
  FenceBrokerReply,
  LeaderCommand,
  RegisterBrokerReply,
  RemoteReply,
  ShutDownBrokerReply,
  UnfenceBrokerReply,
} from "./broker-commands.ts";
import type { CreateInitialUsers, CreateInitialUsersReply } from "./plan/initial-users.ts";

// The commands that the active controller accepts, and their replies. `plan` turns a command into
// records and a reply, and the controller sends the reply only after the records have committed. A
// reply has the same `kind` as its command. A command that fails entirely returns a Failure.

export type Command =
  AdminCommand | LeaderCommand | BrokerCommand | ElectByLogs | ConfirmMoves | CreateInitialUsers;

/** Commands that an administrator sends to any broker, which forwards them to the controller. */
export type AdminCommand = Parameters<Definitions[AdminKind]["plan"]>[1];

export type CommandKind = Command["kind"];
export type CommandReply = CommandReplies[CommandKind];
export type ReplyTo<C extends Command> = CommandReplies[C["kind"]];

export interface CommandReplies extends AdminReplies {
  readonly alterPartition: AlterPartitionReply;
  readonly allocateProducerIds: AllocateProducerIdsReply;
  readonly commitPointers: RemoteReply<"commitPointers">;
  readonly setStoreState: RemoteReply<"setStoreState">;
  readonly registerBroker: RegisterBrokerReply;
  readonly unfenceBroker: UnfenceBrokerReply;
  readonly fenceBroker: FenceBrokerReply;
  readonly degradeBroker: DegradeBrokerReply;
  readonly shutDownBroker: ShutDownBrokerReply;
  readonly electByLogs: ElectByLogsReply;
  readonly confirmMoves: ConfirmMovesReply;
  readonly createInitialUsers: CreateInitialUsersReply;
}

type Definitions = typeof definitions;
type AdminKind = keyof Definitions;
type AdminReplies = { readonly [Kind in AdminKind]: ReplyOf<Definitions[Kind]> };
type ReplyOf<D> = D extends AdminCommandDefinition<infer _, infer Reply> ? Reply : never;

/** The definition of each admin command. The type checks that each is named after its `kind`. */
export const adminCommands: {
  readonly [Kind in AdminKind]: AdminCommandDefinition<
    Extract<AdminCommand, { readonly kind: Kind }>,
    Extract<AdminReplies[Kind], { readonly kind: Kind }>
  >;
} = definitions;
