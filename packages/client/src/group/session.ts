import { Backoff, formatEndpoint, type Millis } from "@sordini/base";
import { Notifier } from "../retries/notifier.ts";
import { type CoordinatorContext, findCoordinator } from "../cluster/coordinators.ts";
import type { Metadata } from "../cluster/metadata.ts";
import type { Capabilities } from "../connection/capabilities.ts";
import { SordiniError } from "../errors.ts";
import { isFatal, warnIfUnexpected } from "../retries/fatal-errors.ts";
import { instanceReleaseMarginMs, leaseMsMin } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import type { MemberIdentity } from "../types/group.ts";
import { Wait } from "../retries/wait-reporter.ts";
import { Absence } from "./absence.ts";
import { ClassicProtocol } from "./classic/classic-protocol.ts";
import type { Commit, CommitQueue } from "./commit-queue.ts";
import { sendCommit } from "./committed-offsets.ts";
import { ConsumerProtocol } from "./consumer-protocol.ts";
import { CoordinatorChannel } from "./coordinator-channel.ts";
import { GroupTopics } from "./group-topics.ts";
import type { GroupProtocol, ProtocolHost } from "./protocol.ts";
import { notReady, probeContact } from "../retries/probe.ts";
import type { Probe } from "../types/probe.ts";

type Member = Omit<ProtocolHost, "runtime" | "topics" | "renewLease" | "lose" | "heartbeatSoon">;

export interface SessionOptions extends CoordinatorContext, Member {
  readonly signal: AbortSignal;
  readonly commits: CommitQueue;
  readonly metadata: Metadata;
  /** Called when the member was fenced. It must drop all partitions before the session rejoins. */
  readonly onFenced: (error: SordiniError, absence: Absence | null) => void;
}

/** A session expires after about this many attempts. */
const retiredChannelsMax = 3;

const fencingErrors: ReadonlySet<string> = new Set([
  "UNKNOWN_MEMBER_ID",
  "FENCED_MEMBER_EPOCH",
  "GROUP_ID_NOT_FOUND",
]);

/** After these errors of a commit, the next heartbeat shows whether the member was fenced. */
const rebalanceErrors: ReadonlySet<string> = new Set([
  "STALE_MEMBER_EPOCH",
  "ILLEGAL_GENERATION",
  "REBALANCE_IN_PROGRESS",
]);

/**
 * Sends a member's heartbeats and commits to its current coordinator, one at a time, and retries
 * each until it gets a response (docs/design/consumer-groups.md#dead-members).
 */
export class Session {
  readonly #options: SessionOptions;
  readonly #changes = new Notifier();
  readonly #host: ProtocolHost;
  /** Null until the first connection has shown what the coordinator supports. */
  #protocol: GroupProtocol | null = null;
  #channel: CoordinatorChannel | null = null;
  /** Earlier channels, which stay connected until the member is bound to another one. */
  readonly #retired: CoordinatorChannel[] = [];
  /**
   * The address of the last channel. A reconnect tries it first, because the coordinator's grace
   * period for a lost connection is too short for a lookup.
   */
  #address: Address | null = null;
  #leaving: { readonly isTemporary: boolean } | null = null;
  /** Set from the loss of the membership until the member starts to join again. */
  #absence: Absence | null = null;
  #heartbeatAtMs: Millis = 0;
  #isHeartbeatDue = true;
  #hasJoined = false;
  /** When the last accepted heartbeat was sent. Null if the member has never joined. */
  #lastHeartbeatMs: Millis | null = null;
  /** Until this time, the member may start new work. */
  leaseUntilMs: Millis = Number.NEGATIVE_INFINITY;
  /** The current series of failures, or null while the session is healthy. */
  failures: Wait | null = null;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#host = {
      ...options,
      topics: new GroupTopics(options.runtime.clock, options.subscription),
      renewLease: (sentMs) => {
        this.#lastHeartbeatMs = sentMs;
        if (this.#channel?.isOpen) this.leaseUntilMs = sentMs + this.#leaseMs;
      },
      lose: (cause) => this.#lose(cause, null),
      heartbeatSoon: () => this.heartbeatSoon(),
    };
    options.signal.addEventListener("abort", () => {
      this.#closeRetired();
      this.#channel?.close(options.signal.reason as SordiniError);
    });
  }

  get member(): MemberIdentity | undefined {
    return this.#protocol?.member;
  }

  /** Whether the coordinator is connected, and no request to it is being retried. */
  get isHealthy(): boolean {
    return this.#channel?.isOpen === true && this.failures === null;
  }

  probe(): Probe {
    if (!this.#hasJoined && this.member === undefined) {
      return notReady("The consumer has not joined its group yet");
    }
    return probeContact(this.#nowMs - this.#heartbeatAtMs, this.failures);
  }

  /** Joins the group and runs until the member leaves. Rejects with a fatal error. */
  async run(): Promise<void> {
    const { runtime, signal, group } = this.#options;
    const backoff = new Backoff(runtime, signal);
    this.#heartbeatAtMs = this.#nowMs;
    while (this.#leaving === null) {
      try {
        await this.#step();
        if (this.failures === null) backoff.reset();
      } catch (error) {
        this.#recover(error);
        runtime.log?.debug({ group: group.group, err: error }, "Retrying a group request");
        await backoff.pause();
      }
    }
    if (this.#channel === null) return;
    // A failure is ignored, because the coordinator also removes a member that has disappeared.
    await this.#protocol?.leave(this.#channel, this.#leaving).catch(() => null);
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
    this.#leaving = { isTemporary: isStatic && keepsAssignment };
    this.wake();
  }

  #step(): Promise<unknown> {
    const { runtime, commits } = this.#options;
    const [channel, protocol, member] = [this.#channel, this.#protocol, this.member];
    if (channel?.isOpen !== true || protocol === null) return this.#connect();
    const idleMs = this.#heartbeatAtMs - this.#nowMs;
    if (this.#isHeartbeatDue || idleMs <= 0) return this.#heartbeat(channel, protocol);
    const commit = commits.next();
    if (commit !== null && member !== undefined) return this.#commit(channel, member, commit);
    this.failures = null;
    protocol.onIdle?.(channel);
    // Promise.race with a timer would leak a listener on the notifier's promise each time.
    const timer = runtime.timers.after(Math.ceil(idleMs), () => this.wake());
    return this.#changes.next().finally(() => timer.cancel());
  }

  async #connect(): Promise<void> {
    const { group: groupId } = this.#options.group;
    const address = this.#address ?? (await findCoordinator(this.#options, { groupId }));
    this.#options.signal.throwIfAborted();
    this.#address = null;
    if (this.#channel?.connection.isClosed === false) this.#retired.push(this.#channel);
    if (this.#retired.length > retiredChannelsMax) this.#retired.shift()?.connection.close();
    const channel: CoordinatorChannel = new CoordinatorChannel({
      ...this.#options,
      groupId,
      address,
      sessionTimeoutMs: () => this.#protocol?.sessionTimeoutMs,
      onReplaced: (coordinator) => (this.#address = coordinator),
      onClosed: () => {
        this.leaseUntilMs = Math.min(this.leaseUntilMs, this.#nowMs + channel.graceMs);
        this.heartbeatSoon();
      },
    });
    this.#channel = channel;
    try {
      const capabilities = await channel.ready();
      this.#protocol ??= this.#chooseProtocol(capabilities);
      await this.#protocol.open?.(channel);
    } catch (error) {
      channel.retire(error as SordiniError);
      throw error;
    }
    this.#closeRetired();
    this.#isHeartbeatDue = true;
    this.#address = address;
    const fields = { group: groupId, address: formatEndpoint(address) };
    this.#options.runtime.log?.info(fields, "Connected to the group coordinator");
  }

  #closeRetired(): void {
    for (const { connection } of this.#retired.splice(0)) connection.close();
  }

  /** Kafka 3.9 announces ConsumerGroupHeartbeat but refuses it, so the feature level decides. */
  #chooseProtocol(capabilities: Capabilities): GroupProtocol {
    const isSupported = capabilities.isSordini || capabilities.featureLevel("group.version") > 0;
    const { groupProtocol = isSupported ? "consumer" : "classic" } = this.#options.group;
    if (groupProtocol === "classic") return new ClassicProtocol(this.#host);
    if (isSupported) return new ConsumerProtocol(this.#host, capabilities);
    throw consumerProtocolUnsupported();
  }

  /** Switches to the classic protocol if the broker or the group has refused a KIP-848 member. */
  #fallBack(error: SordiniError): boolean {
    const { runtime, group } = this.#options;
    const isRefused = error.code === "UNSUPPORTED_VERSION" || error.code === "GROUP_ID_NOT_FOUND";
    const canSwitch = this.#protocol instanceof ConsumerProtocol && !group.groupProtocol;
    if (!isRefused || !canSwitch) return false;
    runtime.log?.info({ group: group.group, err: error }, "Using the classic group protocol");
    // On Sordini, the connection is bound to the member that was refused.
    this.#channel?.close(error);
    this.#protocol = new ClassicProtocol(this.#host);
    return true;
  }

  async #heartbeat(channel: CoordinatorChannel, protocol: GroupProtocol): Promise<void> {
    if (this.#absence !== null) this.#absence.wasGroupEmpty = await protocol.isGroupEmpty(channel);
    this.#absence = null;
    this.#isHeartbeatDue = false;
    const sentMs = this.#nowMs;
    const intervalMs = Math.min(await protocol.heartbeat(channel), this.#leaseMs / 2);
    this.#hasJoined ||= this.member !== undefined;
    // After a late response, the next heartbeat is urgent. The short pause lets a commit go first.
    this.#heartbeatAtMs = Math.max(sentMs + intervalMs, this.#nowMs + intervalMs / 10);
  }

  async #commit(channel: CoordinatorChannel, member: MemberIdentity, commit: Commit) {
    const { offsets } = commit;
    const { group, brokers, metadata } = this.#options;
    const { log } = this.#options.runtime;
    try {
      await sendCommit(channel, { group, member, offsets, brokers, metadata, log });
      commit.settle(null);
    } catch (error) {
      if (!isFatal(error) || isFencing(error) || !channel.isOpen) throw error;
      commit.settle(error as SordiniError);
    }
    this.failures = null;
  }

  /** Prepares to retry after an error, or throws it if it is fatal. */
  #recover(error: unknown): void {
    const { runtime, brokers } = this.#options;
    if (!(error instanceof SordiniError)) throw error;
    // The request may have taken effect without a response. A heartbeat resynchronizes the epoch.
    this.#isHeartbeatDue = true;
    const isMember = this.member !== undefined;
    if (!isMember && this.#fallBack(error)) return;
    // A slow join can be fenced and retried, but a group of another type rejects every join.
    const isJoinRejected = !isMember && error.code === "GROUP_ID_NOT_FOUND";
    if (isFencing(error) && !isJoinRejected) return this.#fenced(error);
    // Restart the timeout: a new coordinator has only just begun waiting for the old instance.
    const isUnreleased = error.code === "UNRELEASED_INSTANCE_ID";
    if (isUnreleased && this.failures?.stuck[0]?.error?.code !== error.code) this.failures = null;
    this.failures ??= new Wait(runtime.clock);
    this.failures.failed(error);
    if (this.#nowMs - this.failures.sinceMs >= this.#retryTimeoutMs(error)) throw error;
    if (!rebalanceErrors.has(error.code)) warnIfUnexpected(runtime, error);
    this.#checkChannel(error);
    if (this.#channel?.isOpen !== true) brokers.rotate();
    const silentMs = this.#nowMs - (this.#lastHeartbeatMs ?? 0);
    if (isMember && silentMs >= this.#sessionTimeoutMs) this.#fenced(error);
  }

  /** Retires the channel if the error shows that it no longer leads to the coordinator. */
  #checkChannel(error: SordiniError): void {
    const { code } = error;
    if (this.#channel?.isOpen !== true) return;
    if (code === "COORDINATOR_NOT_AVAILABLE") void this.#channel.retireIfReplaced();
    if (code === "NOT_COORDINATOR") this.#address = null;
    if (code === "NOT_COORDINATOR" || code === "NETWORK_EXCEPTION") this.#channel.retire(error);
  }

  #retryTimeoutMs(error: SordiniError): number {
    // The previous process of this static member may have died without closing its connection.
    if (error.code === "UNRELEASED_INSTANCE_ID") {
      return this.#sessionTimeoutMs + instanceReleaseMarginMs;
    }
    if (isFatal(error)) return 0;
    return this.#lastHeartbeatMs === null ? this.#options.brokers.requestTimeoutMs : Infinity;
  }

  #fenced(cause: SordiniError): void {
    if (this.member !== undefined) this.#absence = new Absence(this.member.epoch);
    this.#protocol?.reset();
    this.#lose(cause, this.#absence);
  }

  #lose(cause: SordiniError, absence: Absence | null): void {
    this.leaseUntilMs = Number.NEGATIVE_INFINITY;
    const message = `The consumer has lost its partitions in group "${this.#options.group.group}"`;
    const error = new SordiniError("FENCED_MEMBER_EPOCH", `${message}: ${cause.message}`, {
      cause,
    });
    const { runtime, group, onFenced } = this.#options;
    runtime.log?.warn({ group: group.group, err: cause }, "The consumer must rejoin its group");
    onFenced(error, absence);
  }

  get #sessionTimeoutMs(): number {
    return this.#protocol?.sessionTimeoutMs ?? 0;
  }

  /** Work starts only early in the session, so that it can block the event loop for the rest. */
  get #leaseMs(): number {
    return Math.min(this.#sessionTimeoutMs, Math.max(leaseMsMin, this.#sessionTimeoutMs / 4));
  }

  get #nowMs(): Millis {
    return this.#options.runtime.clock.monotonicMs();
  }
}

function consumerProtocolUnsupported(): SordiniError {
  return new SordiniError(
    "UNSUPPORTED_VERSION",
    "This cluster does not support the consumer group protocol (KIP-848). " +
      'Omit groupProtocol, or set it to "classic".',
  );
}

function isFencing(error: unknown): boolean {
  return error instanceof SordiniError && fencingErrors.has(error.code);
}
