import type { SordiniError } from "../errors.ts";
import { requestTimeoutMsMax, revocationMarginMs } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { MemberIdentity } from "../types/group.ts";
import type { GroupPartition } from "./ownership.ts";
import type { CoordinatorChannel } from "./coordinator-channel.ts";
import type { GroupTopics } from "./group-topics.ts";
import type { PreferredPartitions } from "./preferences.ts";
import type { GroupSettings } from "./settings.ts";
import type { Subscription } from "./subscription.ts";

export interface Assignment {
  readonly partitions: readonly GroupPartition[];
  /** False while the assignment still depends on another member releasing partitions. */
  readonly isSettled: boolean;
}

/** The member, as its group protocol sees it. */
export interface ProtocolHost {
  readonly runtime: Runtime;
  readonly group: GroupSettings;
  readonly subscription: Subscription;
  readonly topics: GroupTopics;
  /** Whether the member uses `Assignment.isSettled`, which costs additional requests on Kafka. */
  readonly needsSettled: boolean;
  /** Returns true while the member's first readiness waits for `Assignment.isSettled`. */
  readonly isStarting: () => boolean;
  /** Returns the partitions that must not be assigned to another member yet. */
  readonly owned: () => readonly GroupPartition[];
  /** Returns the partitions that the member would like to be assigned. It must not throw. */
  readonly preferred: () => PreferredPartitions[];
  /** Called after each heartbeat, even if the assignment is unchanged. */
  readonly onAssignment: (assignment: Assignment) => void;
  /** Called when the coordinator has accepted a heartbeat that was sent at `sentMs`. */
  readonly renewLease: (sentMs: number) => void;
  /** Drops all partitions, because other members may already own them. */
  readonly lose: (cause: SordiniError) => void;
  readonly heartbeatSoon: () => void;
}

/** One of Kafka's group protocols. The session connects, retries and commits for both. */
export interface GroupProtocol {
  /** Undefined until the member has joined. */
  readonly member: MemberIdentity | undefined;
  readonly sessionTimeoutMs: number;
  /** Called first on each new channel. */
  open?(channel: CoordinatorChannel): Promise<void>;
  /** Joins the group or stays in it. Resolves to the milliseconds until the next call. */
  heartbeat(channel: CoordinatorChannel): Promise<number>;
  /** Called when the session has nothing to send. */
  onIdle?(channel: CoordinatorChannel): void;
  /** Resolves to true if the group has no members, and to false if it has or is not described. */
  isGroupEmpty(channel: CoordinatorChannel): Promise<boolean>;
  /** Makes the next heartbeat join the group again, without any partitions. */
  reset(): void;
  /** A static member that leaves temporarily keeps its assignment. */
  leave(channel: CoordinatorChannel, options: { readonly isTemporary: boolean }): Promise<void>;
}

/** Allows for the current record, plus the hook and the commit. */
export function rebalanceTimeoutMsOf({ maxProcessingMs }: GroupSettings): number {
  return Math.ceil(Math.min(maxProcessingMs + revocationMarginMs, requestTimeoutMsMax));
}
