import type { Budget, Failure, Millis, NodeId, RateLimitedLogger } from "@sordini/base";
import type {
  ClusterView,
  Components,
  CoordinatorPorts,
  MetadataSync,
} from "@sordini/broker/feature";
import type {
  JobContent,
  SchedulerCommand,
  SchedulerContext,
  SchedulerRecord,
  SchedulerReply,
  SchedulerState,
} from "@sordini/coordinators/scheduler";
import type { PartitionLeaders } from "../queue-ports.ts";

export interface SchedulerTypes {
  readonly state: SchedulerState;
  readonly command: SchedulerCommand;
  readonly reply: SchedulerReply;
  readonly record: SchedulerRecord;
  readonly context: SchedulerContext;
}

export interface SchedulerOptions extends CoordinatorPorts {
  readonly view: ClusterView;
  readonly sync: MetadataSync;
  readonly budgets: { readonly scheduledBytes: Budget };
  readonly leaders: Pick<PartitionLeaders, "appendOnce" | "offsetsOf">;
  readonly producerIds: Pick<Components["producerIds"], "init">;
}

/** What the deliveries of all topics share. */
export interface DeliveryOptions extends SchedulerOptions {
  /** Counts the bytes of the jobs whose appends are in flight, by topic id. */
  readonly inFlightBytes: Budget;
  readonly warnings: RateLimitedLogger;
}

/** The schema of AlterSchedule in `wire` describes the fields. */
export interface AlterScheduleRequest {
  readonly topic: string;
  readonly writerId: string;
  readonly sequence: number;
  readonly isImport?: boolean;
  /** Authorization sets it for a caller that may not create or change repeating jobs. */
  readonly repeatDenial?: Failure;
  readonly changes: readonly RequestedChange[];
}

export interface RequestedChange extends JobContent {
  readonly id: string;
  readonly action: string;
  readonly deduplicateMs?: Millis;
  readonly cron?: string;
  readonly timeZone?: string;
  readonly atMs: Millis;
  readonly delayMs: Millis;
}

/** An error of the scheduler. NOT_COORDINATOR names the coordinator if this broker knows it. */
export type SchedulerFailure = Failure & { readonly coordinatorId?: NodeId };
