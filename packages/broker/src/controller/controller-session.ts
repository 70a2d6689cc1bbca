import {
  Backoff,
  type BrokerEpoch,
  type ControllerAddress,
  type DirectoryId,
  formatEndpoint,
  livenessCheckMs,
  PersistentProblemLogger,
  type LogSink,
  MalformedError,
  type Millis,
  type Offset,
  type Rng,
  stallMs,
  type Timer,
  type Timers,
  problemCheckIntervalMs,
} from "@sordini/base";
import type {
  HeartbeatReply,
  ProgressReport,
  Redirect,
  Registration,
  SessionAccepted,
  SessionHeartbeat,
} from "@sordini/metadata";
import type { ClusterClock } from "./cluster-clock.ts";
import { AcceptTimeouts } from "./accept-timeouts.ts";
import type { ActiveController } from "./active-controller.ts";
import { duplicateWaitMsMax, reconnectBackoff, shutdownNoControllerMsMax } from "../limits.ts";
import type { MetadataFeed } from "./metadata-feed.ts";
import type { ControllerSessionStream, Peers } from "../ports/ports.ts";

export interface ControllerSessionOptions {
  /** The registration fields that stay the same for all sessions of this process. */
  readonly identity: Omit<
    Registration,
    "metadataOffset" | "previousBrokerEpoch" | "recordedBrokerEpoch"
  >;
  readonly peers: Peers;
  readonly active: ActiveController;
  readonly feed: MetadataFeed;
  readonly clock: ClusterClock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly progress: () => ProgressReport;
  readonly offlineDirectoryIds: () => readonly DirectoryId[];
  /**
   * True while this broker can serve reads but cannot append, because its disk is full. It then
   * requests a controlled shutdown without exiting. The controller moves leadership wherever
   * another replica can take it, and leaves the remaining partitions here.
   */
  readonly wantsLeadershipMoved: () => boolean;
  /** Called when a session is accepted with a different broker epoch than before. */
  readonly onNewBrokerEpoch: (brokerEpoch: BrokerEpoch) => void;
  /** The broker epoch stored in the log directories, or 0. */
  readonly recordedBrokerEpoch: () => BrokerEpoch;
  /** Called with the voters that the active controller lists in every heartbeat response. */
  readonly onVoters: (voters: readonly ControllerAddress[]) => void;
  /** Called when everything that was committed at the start of the session has been applied. */
  readonly onCaughtUp: () => void;
  /** Called when the controller has fenced or unfenced this broker. */
  readonly onFencing: (fenced: boolean) => void;
  /**
   * Called when another process has registered this broker id, so that this one must exit. No other
   * callback follows.
   */
  readonly onReplaced: (reason: string) => void;
}

/**
 * Maintains the broker's session with the active controller: registration, heartbeats and the
 * metadata stream.
 *
 * The broker keeps working without a session. Replicas keep the roles of the last metadata, which
 * the ISR rules make safe (F6). If a session breaks after it had caught up, it is reopened without
 * backoff, because the controller fences the broker after a short grace period.
 */
export class ControllerSession {
  readonly #options: ControllerSessionOptions;
  readonly #backoff: Backoff;
  readonly #acceptTimeouts = new AcceptTimeouts();
  readonly #waiting: PersistentProblemLogger;
  /** The last error from each controller that was tried since the last session. */
  readonly #refusals = new Map<string, string>();
  #waitReportTimer: Timer | undefined;
  #brokerEpoch: BrokerEpoch = -1;
  #fenced = true;
  #current: Attempt | undefined;
  #retry: Timer | undefined;
  #shuttingDown: { readonly done: () => void } | undefined;
  /** Runs while the broker is shutting down and has no session. */
  #noControllerTimer: Timer | undefined;
  #duplicateSinceMs: Millis | undefined;
  #stopped = false;

  constructor(options: ControllerSessionOptions) {
    this.#options = options;
    this.#backoff = new Backoff(options);
    this.#waiting = new PersistentProblemLogger({
      ...options,
      resolvedMessage: "Registered with the active controller",
    });
  }

  /** The current broker epoch, or -1 before the first session is accepted. */
  get brokerEpoch(): BrokerEpoch {
    return this.#brokerEpoch;
  }

  /** Whether the broker is fenced, according to the last heartbeat response. */
  get fenced(): boolean {
    return this.#fenced;
  }

  /** True while a session is established. Without one, the broker learns of no leader changes. */
  get isEstablished(): boolean {
    return this.#current?.isAccepted === true;
  }

  start(): void {
    this.#scheduleWaitReport();
    this.#connect();
  }

  /** Periodically reports a missing session, with the last error from each controller. */
  #scheduleWaitReport(): void {
    this.#waitReportTimer = this.#options.timers.after(problemCheckIntervalMs, () => {
      this.#scheduleWaitReport();
      const errors = [...this.#refusals].map(([node, error]) => `${node}: ${error}`).sort();
      const problem = {
        logMessage: "Waiting to register with the active controller",
        fields: { errors },
      };
      this.#waiting.update(this.#current?.isAccepted === true ? null : problem);
    });
  }

  /** Closes the session without a controlled shutdown. The controller treats this as a crash. */
  stop(): void {
    this.#stopped = true;
    this.#retry?.cancel();
    this.#waitReportTimer?.cancel();
    this.#current?.end("the broker is stopping");
    this.#current = undefined;
  }

  /**
   * Requests a controlled shutdown. Resolves when all leadership has moved or `boundMs` has passed.
   * It also resolves if no controller is reachable for a while, as happens to the last nodes when a
   * whole cluster stops.
   */
  shutdown(boundMs: Millis): Promise<void> {
    return new Promise((resolve) => {
      const { timers, log } = this.#options;
      const bound = timers.after(boundMs, () => {
        if (boundMs > 0) {
          log.warn("Stopping although no other replica has taken over some partitions", {
            waitedMs: boundMs,
          });
        }
        resolve();
      });
      this.#shuttingDown = {
        done: () => {
          bound.cancel();
          this.#noControllerTimer?.cancel();
          resolve();
        },
      };
      this.#startNoControllerTimer();
      this.heartbeatNow();
    });
  }

  /** Sends a heartbeat without waiting for the next interval. */
  heartbeatNow(): void {
    this.#current?.heartbeat();
  }

  #startNoControllerTimer(): void {
    const { timers } = this.#options;
    if (this.#noControllerTimer !== undefined || this.#current?.isAccepted === true) return;
    this.#noControllerTimer = timers.after(shutdownNoControllerMsMax, () =>
      this.#shuttingDown?.done(),
    );
  }

  #connect(): void {
    this.#retry = undefined;
    const { candidate: node, isCandidateLeader: isLeader } = this.#options.active;
    const attempt = new Attempt(node, this.#options, {
      buildHeartbeat: () => this.#heartbeat(attempt),
      onAccepted: (accepted) => this.#accepted(node, accepted),
      onRejected: (redirect) => this.#rejected(attempt, redirect),
      onTimeout: () => this.#acceptTimeouts.onTimeout(node),
      onCaughtUp: () => this.#caughtUp(),
      onReply: (reply) => this.#replied(reply),
      onEnd: (reason, wasAccepted) => this.#ended(attempt, reason, wasAccepted),
    });
    this.#current = attempt;
    attempt.expireAfter(this.#acceptTimeouts.of(node, { isLeader }));
    attempt.open(this.#brokerEpoch);
  }

  #heartbeat(attempt: Attempt): SessionHeartbeat {
    const wantsShutdown = this.#shuttingDown !== undefined || this.#options.wantsLeadershipMoved();
    return {
      wallMs: Math.floor(this.#options.clock.local.wallMs()),
      metadataOffset: this.#options.feed.nextOffset,
      wantsUnfenced: attempt.caughtUp && !wantsShutdown,
      wantsShutdown,
      progress: this.#options.progress(),
      offlineDirectoryIds: this.#options.offlineDirectoryIds(),
    };
  }

  #accepted(node: ControllerAddress, { brokerEpoch }: SessionAccepted): void {
    this.#options.active.confirm(node);
    this.#options.active.setSession(node);
    this.#refusals.clear();
    this.#acceptTimeouts.reset();
    this.#noControllerTimer?.cancel();
    this.#noControllerTimer = undefined;
    const isNew = this.#brokerEpoch !== brokerEpoch;
    this.#brokerEpoch = brokerEpoch;
    this.#options.log.info("Established a session with the active controller", {
      controller: node.nodeId,
      brokerEpoch,
    });
    if (isNew) this.#options.onNewBrokerEpoch(brokerEpoch);
  }

  #caughtUp(): void {
    this.#backoff.reset();
    this.#options.onCaughtUp();
  }

  #rejected(attempt: Attempt, redirect: Redirect): void {
    const redirected = this.#options.active.markInactive(attempt.node, redirect);
    const isKnown = this.#refusals.get(nameOf(attempt.node)) === redirect.message;
    this.#refusals.set(nameOf(attempt.node), redirect.message);
    if (redirect.error !== "NOT_CONTROLLER" && !isKnown) {
      const { error, message } = redirect;
      this.#options.log.warn("The controller rejected this broker's registration", {
        controller: attempt.node.nodeId,
        error,
        message,
      });
    }
    if (redirect.error === "DUPLICATE_BROKER_REGISTRATION" && this.#isReplaced()) {
      this.stop();
      this.#options.onReplaced(redirect.message);
      return;
    }
    this.#reconnect(attempt, redirected ? 1 : this.#backoff.nextDelayMs(reconnectBackoff));
  }

  /**
   * Decides whether a duplicate registration is fatal. A process that already had a session has
   * been replaced, and registering again would make the two processes evict each other. A starting
   * process retries for a while, because its predecessor's session may not have expired yet.
   */
  #isReplaced(): boolean {
    if (this.#brokerEpoch >= 0) return true;
    const now = this.#options.clock.monotonicMs();
    this.#duplicateSinceMs ??= now;
    return now - this.#duplicateSinceMs >= duplicateWaitMsMax;
  }

  #replied({ fenced, mayShutDown, voters = [], time }: HeartbeatReply): void {
    this.#options.clock.onClusterTime(time);
    if (voters.length > 0) this.#options.onVoters(voters);
    if (fenced !== this.#fenced) {
      this.#fenced = fenced;
      this.#options.onFencing(fenced);
    }
    if (mayShutDown) this.#shuttingDown?.done();
  }

  #ended(attempt: Attempt, reason: string, wasAccepted: boolean): void {
    if (wasAccepted) {
      this.#options.log.warn("Lost the session with the active controller", {
        controller: attempt.node.nodeId,
        reason,
      });
    }
    this.#options.active.markInactive(attempt.node);
    this.#refusals.set(nameOf(attempt.node), reason);
    // If the session broke before it caught up, the metadata itself may be the cause. The next
    // session would get the same metadata, so it backs off.
    this.#reconnect(attempt, attempt.caughtUp ? 0 : this.#backoff.nextDelayMs(reconnectBackoff));
  }

  #reconnect(attempt: Attempt, delayMs: Millis): void {
    if (this.#stopped || this.#current !== attempt) return;
    this.#current = undefined;
    this.#options.active.setSession(undefined);
    if (this.#shuttingDown !== undefined) this.#startNoControllerTimer();
    this.#retry = this.#options.timers.after(delayMs, () => this.#connect());
  }
}

function nameOf(controller: ControllerAddress): string {
  return `${controller.nodeId}@${formatEndpoint(controller)}`;
}

interface AttemptOwner {
  readonly buildHeartbeat: () => SessionHeartbeat;
  readonly onAccepted: (accepted: SessionAccepted) => void;
  readonly onRejected: (redirect: Redirect) => void;
  readonly onTimeout: () => void;
  readonly onCaughtUp: () => void;
  readonly onReply: (reply: HeartbeatReply) => void;
  /** The stream closed or timed out. At most one of `onRejected` and `onEnd` is called. */
  readonly onEnd: (reason: string, wasAccepted: boolean) => void;
}

/** One stream to one controller. Events that arrive after it has ended are ignored. */
class Attempt {
  readonly node: ControllerAddress;
  readonly #options: ControllerSessionOptions;
  readonly #owner: AttemptOwner;
  #stream: ControllerSessionStream | undefined;
  #accepted: SessionAccepted | undefined;
  #ended = false;
  #lastReceivedMs: Millis;
  #timer: Timer | undefined;
  #tickDueMs: Millis | undefined;
  #target: Offset | undefined;
  /** True once everything that was committed at the start of the session has been applied. */
  caughtUp = false;

  constructor(node: ControllerAddress, options: ControllerSessionOptions, owner: AttemptOwner) {
    this.node = node;
    this.#options = options;
    this.#owner = owner;
    this.#lastReceivedMs = options.clock.monotonicMs();
  }

  /**
   * Fails the attempt unless the controller accepts it within `leftMs`. It counts short timer
   * intervals instead of elapsed time, so that a pause of this process does not cause a timeout.
   */
  expireAfter(leftMs: Millis): void {
    this.#timer = this.#options.timers.after(livenessCheckMs, () => {
      if (leftMs > livenessCheckMs) return this.expireAfter(leftMs - livenessCheckMs);
      this.#owner.onTimeout();
      this.#fail("no response");
    });
  }

  open(previousBrokerEpoch: BrokerEpoch): void {
    const { identity, feed, peers } = this.#options;
    const recordedBrokerEpoch = this.#options.recordedBrokerEpoch();
    const position = { metadataOffset: feed.nextOffset, leadershipId: feed.leadershipId };
    feed.beginSession();
    this.#stream = peers.openSession(
      this.node,
      { ...identity, ...position, previousBrokerEpoch, recordedBrokerEpoch },
      {
        onRejected: (redirect) => this.#receive(() => this.#reject(redirect)),
        onAccepted: (accepted) => this.#receive(() => this.#accept(accepted)),
        onSnapshot: (part) => this.#apply(() => feed.onSnapshot(part)),
        onEntries: (entries, highWatermark) =>
          this.#apply(() => {
            feed.onEntries(entries);
            this.#checkCaughtUp(highWatermark);
          }),
        onHeartbeatReply: (reply) => this.#receive(() => this.#owner.onReply(reply)),
        onClosed: (reason) => this.#fail(reason),
      },
    );
  }

  get isAccepted(): boolean {
    return this.#accepted !== undefined && !this.#ended;
  }

  heartbeat(): void {
    if (this.#accepted === undefined || this.#ended) return;
    this.#stream?.heartbeat(this.#owner.buildHeartbeat());
  }

  /** Closes the stream without notifying the owner. */
  end(reason: string): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#timer?.cancel();
    this.#options.log.debug("Closed a stream to a controller", {
      controller: this.node.nodeId,
      reason,
    });
    this.#stream?.close();
  }

  #receive(handle: () => void): void {
    if (this.#ended) return;
    this.#lastReceivedMs = this.#options.clock.monotonicMs();
    handle();
  }

  #apply(change: () => void): void {
    this.#receive(() => {
      try {
        change();
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        this.#options.log.error("Cannot decode the metadata from the controller", {
          controller: this.node.nodeId,
          error: error.message,
        });
        this.#fail(error.message);
      }
    });
  }

  #accept(accepted: SessionAccepted): void {
    this.#accepted = accepted;
    this.#owner.onAccepted(accepted);
    this.#tick();
  }

  #reject(redirect: Redirect): void {
    this.end(redirect.message);
    this.#owner.onRejected(redirect);
  }

  #fail(reason: string): void {
    if (this.#ended) return;
    this.end(reason);
    this.#owner.onEnd(reason, this.#accepted !== undefined);
  }

  #checkCaughtUp(highWatermark: Offset): void {
    // The target is set only once. Otherwise a broker might never catch up with a busy metadata log
    // (B40).
    this.#target ??= highWatermark;
    if (this.caughtUp || this.#options.feed.nextOffset < this.#target) return;
    this.caughtUp = true;
    this.#owner.onCaughtUp();
    this.heartbeat(); // Request unfencing now rather than at the next interval.
  }

  /** Sends a heartbeat every interval, and ends the stream if the controller has gone silent. */
  #tick(): void {
    this.#timer?.cancel();
    if (this.#ended || this.#accepted === undefined) return;
    const { heartbeatIntervalMs, sessionTimeoutMs } = this.#accepted;
    const now = this.#options.clock.monotonicMs();
    // Time during which this process was stalled does not count as silence from the controller.
    const lateMs = stallMs({ now, dueAt: this.#tickDueMs });
    this.#lastReceivedMs = Math.min(now, this.#lastReceivedMs + lateMs);
    const silentMs = now - this.#lastReceivedMs;
    // Rounding to the nearest tick leaves time to reach a new controller before the lease expires.
    if (silentMs >= sessionTimeoutMs - heartbeatIntervalMs / 2) {
      this.#fail(`no message received for ${Math.round(silentMs)} ms`);
      return;
    }
    this.heartbeat();
    this.#tickDueMs = now + heartbeatIntervalMs;
    this.#timer = this.#options.timers.after(heartbeatIntervalMs, () => this.#tick());
  }
}
