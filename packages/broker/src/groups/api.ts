import type { Failure, NodeId } from "@sordini/base";
import type {
  CommitOffsets,
  CommitOffsetsReply,
  ConsumerGroupDescription,
  ConsumerHeartbeat,
  ConsumerHeartbeatReply,
  DeleteGroup,
  DeleteOffsets,
  DeleteOffsetsReply,
  Done,
  FetchedOffset,
  GroupDescription,
  Heartbeat,
  JoinGroup,
  JoinGroupReply,
  LeaveGroup,
  LeaveGroupReply,
  ListedGroup,
  MemberIdRequired,
  PartitionName,
  SyncGroup,
  SyncGroupReply,
} from "@sordini/coordinators";
import type { Call } from "../admission/caller.ts";

/**
 * Consumer groups, as far as this broker coordinates them. Whatever is asked of a group is asked of
 * its coordinator; every other broker answers NOT_COORDINATOR, and one that has just become it
 * COORDINATOR_LOAD_IN_PROGRESS. COORDINATOR_NOT_AVAILABLE: nobody knows what became of it, ask
 * again. Nothing here rejects.
 */
export interface GroupsApi {
  /**
   * The broker that coordinates a group. The first who asks creates the topic in which groups are
   * kept. COORDINATOR_NOT_AVAILABLE: there are too few brokers for it yet, or its partition has no
   * leader.
   */
  coordinatorOf(groupId: string, call: Call): Promise<NodeId | Failure>;
  /**
   * Carries a member's, or an administrator's, command out and answers once that has committed, or
   * after the call's time. A join, and a sync, may wait for other members, for as long as these
   * take.
   */
  submit<C extends AskedCommand>(command: C, call: Call): GroupCall<C>;
  /**
   * Ties a member of a consumer group (KIP-848) to a stream, and ends its last one. It joins and
   * commits by `submit` like any other. An empty `memberId` asks for a new one.
   */
  openSession(member: MemberName, events: MemberEvents): Promise<MemberSession | Failure>;
  /**
   * How far groups have come, in the order of `asked`. What was never committed is no error: its
   * offset is null, also of a group that does not exist.
   */
  fetchOffsets(
    asked: readonly OffsetsAsked[],
    call: Call,
  ): Promise<readonly (readonly FetchedOffset[] | Failure)[]>;
  /**
   * Groups of both kinds, in order of id: those that are kept in these partitions of
   * `__consumer_offsets`; by default all that this broker coordinates.
   */
  list(call: Call, partitions?: readonly number[]): Promise<readonly ListedGroup[] | Failure>;
  /** In the order of `groupIds`. Of a group that does not exist the state is "Dead". */
  describe(
    groupIds: readonly string[],
    call: Call,
  ): Promise<readonly (GroupDescription | Failure)[]>;
  /** The same of consumer groups (KIP-848). GROUP_ID_NOT_FOUND: none, or a classic one. */
  describeConsumerGroups(
    groupIds: readonly string[],
    call: Call,
  ): Promise<readonly (ConsumerGroupDescription | Failure)[]>;
}

export interface MemberName {
  readonly groupId: string;
  readonly memberId: string;
}

export interface MemberEvents {
  /** A heartbeat would tell the member something new. */
  onNews(): void;
  /** Nothing more of this stream may be carried out. Nothing follows. */
  onEnded(why: Failure): void;
}

export interface MemberSession {
  readonly memberId: string;
  /** The member has all that it is to have in its epoch, and nothing else. */
  isSettled(): boolean;
  /** The stream is gone: without another one within `memberGraceMs` the member leaves. */
  close(): void;
}

/** A command under way. */
export interface GroupCall<C extends AskedCommand> {
  readonly reply: Promise<ReplyOf<C> | Failure>;
  /**
   * Its connection went away: nobody is answered any more. The member stays until its session ends,
   * since it may be back by another connection.
   */
  cancel(): void;
}

/** The caller says who and where the client is, and the coordinator how to wake it. */
type Asked<C> = Omit<C, "call" | "clientId" | "clientHost">;

/** What can be asked of a group, and what is answered; all may answer a Failure instead. */
interface Commands {
  readonly joinGroup: { asked: Asked<JoinGroup>; reply: JoinGroupReply | MemberIdRequired };
  readonly syncGroup: { asked: Asked<SyncGroup>; reply: SyncGroupReply };
  readonly heartbeat: { asked: Heartbeat; reply: Done };
  readonly leaveGroup: { asked: LeaveGroup; reply: LeaveGroupReply };
  readonly consumerHeartbeat: { asked: Asked<ConsumerHeartbeat>; reply: ConsumerHeartbeatReply };
  readonly commitOffsets: { asked: CommitOffsets; reply: CommitOffsetsReply };
  readonly deleteOffsets: { asked: DeleteOffsets; reply: DeleteOffsetsReply };
  readonly deleteGroup: { asked: DeleteGroup; reply: Done };
}

export type AskedCommand = Commands[keyof Commands]["asked"];
export type ReplyOf<C extends AskedCommand> = Commands[C["kind"]]["reply"];

export interface OffsetsAsked {
  readonly groupId: string;
  /** Null: all that the group has ever committed. */
  readonly partitions: readonly PartitionName[] | null;
  /**
   * A member of a consumer group that asks for itself, in its epoch (UNKNOWN_MEMBER_ID,
   * STALE_MEMBER_EPOCH); null: anybody.
   */
  readonly reader: { readonly memberId: string; readonly generation: number } | null;
  /** Not what a transaction may yet change (UNSTABLE_OFFSET_COMMIT). There are none so far. */
  readonly requireStable: boolean;
}
