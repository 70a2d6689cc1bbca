import { formatEndpoint, type Millis } from "@sordini/base";
import { Notifier } from "../notifier.ts";
import {
  type CoordinatorContext,
  findCoordinator,
  isRetriableError,
  throwIfError,
} from "../cluster/coordinators.ts";
import type { StreamContext } from "../cluster/stream.ts";
import { SordiniError } from "../errors.ts";
import { requestTimeoutMsMax, heartbeatMsMax, instanceReleaseMs, leaseMsMax } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import type { MemberIdentity } from "../types/group.ts";
import { pause, retryDelayMs } from "../waiting.ts";
import { Wait } from "../wait-reporter.ts";
import type { GroupPartition } from "./claim.ts";
import type { Commit, CommitQueue } from "./commit-queue.ts";
import type { PreferredPartitions } from "./preferences.ts";
import { SessionStream } from "./session-stream.ts";
import type { GroupSettings } from "./settings.ts";
import type { Subscription } from "./subscription.ts";

export interface Assignment {
  readonly partitions: readonly GroupPartition[];
  /** False while the assignment still depends on another member releasing partitions. */
  readonly isSettled: boolean;
}

export interface SessionOptions extends CoordinatorContext, Omit<StreamContext, "timers"> {
  readonly signal: AbortSignal;
  readonly group: GroupSettings;
  readonly subscription: Subscription;
  readonly commits: CommitQueue;
  /** Returns the partitions that the coordinator must not assign to another member yet. */
  readonly owned: () => Iterable<GroupPartition>;
  /** Returns the partitions that the member would like to be assigned. It must not throw. */
  readonly preferred: () => PreferredPartitions[];
  /** Called after each heartbeat, even if the assignment is unchanged. */
  readonly onAssignment: (assignment: Assignment) => void;
  /** Called when the member was fenced. It must drop all partitions before the session rejoins. */
  readonly onFenced: (error: SordiniError) => void;
}

/** The special member epochs of a heartbeat (KIP-848). */
const epochs = { joining: 0, leaving: -1, leavingStatic: -2 } as const;

const fencingErrors: ReadonlySet<string> = new Set([
  "UNKNOWN_MEMBER_ID",
  "FENCED_MEMBER_EPOCH",
  "STALE_MEMBER_EPOCH",
  "GROUP_ID_NOT_FOUND",
]);

/**
 * Sends a member's heartbeats and commits to its current coordinator, one at a time, and retries
 * each until it gets a response (docs/adr/0026).
 */
export class Session {
  readonly #options: SessionOptions;
  readonly #changes = new Notifier();
  #stream: SessionStream | null = null;
  /**
   * The address of the last stream. A reconnect tries it first, because the coordinator's grace
   * period for a lost connection is too short for a lookup.
   */
  #address: Address | null = null;
  #welcome = { memberId: "", sessionTimeoutMs: 0, graceMs: 0 };
  #epoch: number = epochs.joining;
  #lastEpoch: number | null = null;
  #heartbeatAtMs: Millis = 0;
  #isHeartbeatDue = true;
  /** When the last accepted heartbeat was sent. Null if the member has never joined. */
  #lastHeartbeatMs: Millis | null = null;
  /** Until this time, the coordinator will not reassign the member's partitions. */
  leaseUntilMs: Millis = Number.NEGATIVE_INFINITY;
  /** The current series of failures, or null while the session is healthy. */
  failures: Wait | null = null;

  constructor(options: SessionOptions) {
    this.#options = options;
    options.signal.addEventListener("abort", () => {
      this.#stream?.close(options.signal.reason as SordiniError);
    });
  }

  get member(): MemberIdentity | undefined {
    return this.#epoch > 0 ? { id: this.#welcome.memberId, epoch: this.#epoch } : undefined;
  }

  /** Joins the group and runs until the member leaves. Rejects with a fatal error. */
  async run(): Promise<void> {
    const { runtime, signal, group } = this.#options;
    let failureCount = 0;
    while (this.#lastEpoch === null) {
      try {
        await this.#step();
        if (this.failures === null) failureCount = 0;
      } catch (error) {
        this.#recover(error);
        runtime.log?.debug({ group: group.group, err: error }, "Retrying a group request");
        await pause(runtime, retryDelayMs(runtime.rng, ++failureCount), signal);
      }
    }
    // Ignore a failure: closing the stream also removes the member, only slightly later.
    await this.#stream?.send({ heartbeat: { memberEpoch: this.#lastEpoch } }).catch(() => null);
  }

  /** Wakes the session, for example to send a queued commit. */
  wake(): void {
    this.#changes.notify();
  }

  heartbeatSoon(): void {
    this.#isHeartbeatDue = true;
    this.wake();
  }

  /**
   * Leaves the group. With `keepsAssignment`, the coordinator reserves a static member's partitions
   * until the member restarts.
   */
  leave({ keepsAssignment }: { readonly keepsAssignment: boolean }): void {
    const isStatic = this.#options.group.instanceId !== undefined;
    this.#lastEpoch = isStatic && keepsAssignment ? epochs.leavingStatic : epochs.leaving;
    this.wake();
  }

  #step(): Promise<unknown> {
    const { runtime, commits } = this.#options;
    const stream = this.#stream;
    if (stream?.isOpen !== true) return this.#connect();
    const idleMs = this.#heartbeatAtMs - this.#nowMs;
    if (this.#isHeartbeatDue || idleMs <= 0) return this.#heartbeat(stream);
    const commit = commits.next();
    if (commit !== null) return this.#commit(stream, commit);
    this.failures = null;
    // Promise.race with a timer would leak a listener on the notifier's promise each time.
    const timer = runtime.timers.after(Math.ceil(idleMs), () => this.wake());
    return this.#changes.next().finally(() => timer.cancel());
  }

  async #connect(): Promise<void> {
    const { group: groupId, instanceId = "" } = this.#options.group;
    const address = this.#address ?? (await findCoordinator(this.#options, { groupId }));
    this.#options.signal.throwIfAborted();
    this.#address = null;
    this.#stream = new SessionStream({
      ...this.#options,
      groupId,
      address,
      onChange: () => this.heartbeatSoon(),
      onReplaced: (coordinator) => (this.#address = coordinator),
      onClosed: () => {
        this.leaseUntilMs = Math.min(this.leaseUntilMs, this.#nowMs + this.#welcome.graceMs);
        this.heartbeatSoon();
      },
    });
    const hello = { groupId, memberId: this.#welcome.memberId, instanceId };
    this.#welcome = present((await this.#stream.send({ hello })).welcome);
    this.#address = address;
    const fields = { group: groupId, address: formatEndpoint(address) };
    this.#options.runtime.log?.info(fields, "Connected to the group coordinator");
  }

  async #heartbeat(stream: SessionStream): Promise<void> {
    const { group, subscription, owned, preferred, onAssignment } = this.#options;
    const sentMs = this.#nowMs;
    this.#isHeartbeatDue = false;
    const heartbeat = {
      memberEpoch: this.#epoch,
      topics: [...subscription.topics.keys()],
      topicPattern: subscription.pattern,
      assignor: group.assignor ?? "",
      // Allow for the current record, plus the hook and the commit.
      rebalanceTimeoutMs: Math.min(group.maxProcessingMs + leaseMsMax, requestTimeoutMsMax),
      owned: byTopic(owned()),
      preferred: preferred(),
    };
    const assignment = present(throwIfError(await stream.send({ heartbeat })).assignment);
    const { memberEpoch, heartbeatIntervalMs, topics, isSettled } = assignment;
    const leaseMs = Math.min(this.#welcome.sessionTimeoutMs, leaseMsMax);
    this.#epoch = memberEpoch;
    this.#lastHeartbeatMs = sentMs;
    this.#heartbeatAtMs = this.#nowMs + Math.min(heartbeatIntervalMs, heartbeatMsMax, leaseMs / 2);
    if (stream.isOpen) this.leaseUntilMs = sentMs + leaseMs;
    const partitions = topics.flatMap(({ topic, topicId, partitions: numbers }) =>
      numbers.map((partition) => ({ topic, topicId, partition })),
    );
    onAssignment({ partitions, isSettled });
  }

  async #commit(stream: SessionStream, { offsets, settle }: Commit): Promise<void> {
    const response = await stream.send({ commit: { memberEpoch: this.#epoch, offsets } });
    try {
      throwIfError(response);
      settle(null);
    } catch (error) {
      if (isRetriableError(error) || isFencing(error)) throw error;
      settle(error as SordiniError);
    }
    this.failures = null;
  }

  /** Prepares to retry after an error, or throws it if it is fatal. */
  #recover(error: unknown): void {
    const { runtime, brokers } = this.#options;
    if (!(error instanceof SordiniError)) throw error;
    // The request may have taken effect without a response. A heartbeat resynchronizes the epoch.
    this.#isHeartbeatDue = true;
    const isMember = this.#epoch !== epochs.joining;
    // A slow join can be fenced and retried, but a group of another type rejects every join.
    const isJoinRejected = !isMember && error.code === "GROUP_ID_NOT_FOUND";
    if (isFencing(error) && !isJoinRejected) return this.#fenced(error);
    // Restart the timeout: a new coordinator has only just begun waiting for the old instance.
    const isUnreleased = error.code === "UNRELEASED_INSTANCE_ID";
    if (isUnreleased && this.failures?.stuck[0]?.error?.code !== error.code) this.failures = null;
    this.failures ??= new Wait(runtime.clock);
    this.failures.failed(error);
    if (this.#nowMs - this.failures.sinceMs >= this.#retryTimeoutMs(error)) throw error;
    if (this.#stream?.isOpen !== true) brokers.rotate();
    const silentMs = this.#nowMs - (this.#lastHeartbeatMs ?? 0);
    if (isMember && silentMs >= this.#welcome.sessionTimeoutMs) this.#fenced(error);
  }

  #retryTimeoutMs({ code, retriable }: SordiniError): number {
    // The previous process of this static member may have died only moments ago.
    if (code === "UNRELEASED_INSTANCE_ID") return instanceReleaseMs;
    if (!retriable) return 0;
    return this.#lastHeartbeatMs === null ? this.#options.brokers.requestTimeoutMs : Infinity;
  }

  #fenced(cause: SordiniError): void {
    this.#epoch = epochs.joining;
    this.leaseUntilMs = Number.NEGATIVE_INFINITY;
    const message = `The consumer has lost its partitions in group "${this.#options.group.group}"`;
    const error = new SordiniError("FENCED_MEMBER_EPOCH", `${message}: ${cause.message}`, {
      cause,
    });
    const { runtime, group, onFenced } = this.#options;
    runtime.log?.warn({ group: group.group, err: cause }, "The consumer must rejoin its group");
    onFenced(error);
  }

  get #nowMs(): Millis {
    return this.#options.runtime.clock.monotonicMs();
  }
}

function isFencing(error: unknown): boolean {
  return error instanceof SordiniError && fencingErrors.has(error.code);
}

function present<T>(field: T | null): T {
  if (field !== null) return field;
  throw new SordiniError("UNKNOWN_SERVER_ERROR", "The coordinator sent an unexpected response");
}

function byTopic(partitions: Iterable<GroupPartition>) {
  return [...Map.groupBy(partitions, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    topicId,
    partitions: [...new Set(ofTopic.map(({ partition }) => partition))],
  }));
}
