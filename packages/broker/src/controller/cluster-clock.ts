import type { Clock, LogSink, Millis, NodeId } from "@sordini/base";
import type { PauseFacts, WrongClock } from "@sordini/model/health";
import { clockErrorMsMax, type ClusterTime } from "@sordini/metadata";
import type { LogDirectory } from "@sordini/storage";

export interface ClusterClockOptions {
  readonly nodeId: NodeId;
  /** The clock of this machine. */
  readonly local: Clock;
  readonly log: LogSink;
}

/** Delayed heartbeats make the cluster's time less precise than a synchronized local clock. */
const estimateErrorMs = 1_000;

/** A starting broker waits this long for a second clock, before it works without one. */
const secondClockWaitMs = 5_000;
/** A single clock that shows a longer downtime than this is not used for scheduling. */
const plausibleDowntimeMsMax = 86_400_000;

type TimeStore = Pick<LogDirectory, "clusterTime" | "recordClusterTime">;

/** What the local wall clock is compared with. */
type Reference =
  /** No controller has responded yet. */
  | { readonly agreement: "unknown" }
  /** There is no other node, or the controller runs a release that does not compare clocks. */
  | { readonly agreement: "standalone" }
  /** The cluster's time is the local monotonic clock plus `offsetMs`. */
  | { readonly agreement: ClusterTime["agreement"]; readonly offsetMs: Millis };

/**
 * The clock of every component of a broker, including its logs. It keeps one wrong wall clock from
 * deleting data (I81, docs/design/compaction.md#clocks). The cluster's time advances with the
 * monotonic clock between heartbeats, so the first read after a jump of the wall clock already
 * notices the jump.
 */
export class ClusterClock implements Clock {
  /** The uncorrected clock of this machine. */
  readonly local: Clock;
  readonly #options: ClusterClockOptions;
  #reference: Reference = { agreement: "unknown" };
  #wrongController: WrongClock | null = null;
  #hasWarned = false;
  #store: TimeStore | null = null;
  /** The offset of the last time that came from several clocks. One clock cannot lower it. */
  #knownOffsetMs = Number.NEGATIVE_INFINITY;
  /** Whether a majority agreed on that time. Of two disputed clocks it may be the wrong one. */
  #isKnownConfirmed = false;
  #firstResponseAtMs = Infinity;

  constructor(options: ClusterClockOptions) {
    this.local = options.local;
    this.#options = options;
  }

  /** Takes the time that an earlier process stored as a lower bound, and stores later times. */
  load(store: TimeStore): void {
    this.#store = store;
    this.#knownOffsetMs = store.clusterTime.wallMs - this.monotonicMs();
    this.#isKnownConfirmed = store.clusterTime.isConfirmed;
  }

  monotonicMs(): Millis {
    return this.local.monotonicMs();
  }

  /** Returns the local wall clock, or the cluster's time while the two disagree. */
  wallMs(): Millis {
    const localMs = this.local.wallMs();
    return localMs - this.#errorOf(localMs);
  }

  /**
   * How far `latestMs` of `confirmedTime` may be behind. Unless it is the local clock, it is the
   * cluster's time, which is late by the delay of a heartbeat.
   */
  get lagMsMax(): Millis {
    if (!("offsetMs" in this.#reference)) return 0;
    const localMs = this.local.wallMs();
    const isBehind = this.monotonicMs() + this.#reference.offsetMs - localMs > estimateErrorMs;
    return isBehind || this.#errorOf(localMs) !== 0 ? estimateErrorMs : 0;
  }

  /** True unless other nodes have confirmed the local clock. Nothing may then expire by it. */
  get isSuspect(): boolean {
    const { agreement } = this.#reference;
    if (agreement === "standalone") return false;
    return agreement !== "majority" || this.#errorOf(this.local.wallMs()) !== 0;
  }

  /**
   * Returns the earlier and the later of `wallMs` and the majority's time, or null if no majority
   * has been seen. Unlike `wallMs` alone, this also covers an error that is too small to report.
   */
  confirmedTime(): { readonly earliestMs: Millis; readonly latestMs: Millis } | null {
    const reference = this.#reference;
    const wallMs = this.wallMs();
    if (reference.agreement !== "majority" && reference.agreement !== "standalone") return null;
    const estimateMs = "offsetMs" in reference ? this.monotonicMs() + reference.offsetMs : wallMs;
    const clusterMs = Math.abs(estimateMs - wallMs) > estimateErrorMs ? estimateMs : wallMs;
    return {
      earliestMs: Math.floor(Math.min(wallMs, clusterMs)),
      latestMs: Math.ceil(Math.max(wallMs, clusterMs)),
    };
  }

  /**
   * The time by which records may expire, or -Infinity. A broker without a second clock uses the
   * proven time, so its retention is late by its downtime (docs/design/compaction.md#clocks). Its
   * own clock must have reached that time too, because all clocks may have been ahead and been
   * corrected.
   */
  get retentionTimeMs(): Millis {
    return this.isSuspect ? Math.min(this.#provenMs, this.local.wallMs()) : this.wallMs();
  }

  /**
   * Like `confirmedTime`, but a broker without a second clock uses its own if that is plausible.
   * Nothing may be deleted by this time.
   */
  schedulingTime(): ReturnType<ClusterClock["confirmedTime"]> {
    const confirmed = this.confirmedTime();
    if (confirmed !== null || !this.#hasWaited) return confirmed;
    const localMs = this.local.wallMs();
    if (this.#errorOf(localMs) !== 0 || localMs - this.#provenMs > plausibleDowntimeMsMax)
      return null;
    return { earliestMs: Math.floor(localMs), latestMs: Math.ceil(localMs) };
  }

  /** The work that waits for another clock. `wrongClocks` covers the expiry by a wrong one. */
  get pauses(): PauseFacts[] {
    if (!this.#hasWaited) return [];
    const reason = { count: 1, examples: ["no other machine has confirmed its clock"] };
    const pauses: PauseFacts[] = [];
    if (this.#reference.agreement === "unverified") pauses.push({ kind: "expiry", ...reason });
    if (this.schedulingTime() === null) pauses.push({ kind: "scheduler", ...reason });
    return pauses;
  }

  /** The clocks of this broker and of the active controller, if they are wrong or disputed. */
  get wrongClocks(): WrongClock[] {
    return [this.#checkLocal(), this.#wrongController].filter((each) => each !== null);
  }

  /** Called with each heartbeat response. */
  onClusterTime(time: ClusterTime | undefined): void {
    this.#firstResponseAtMs = Math.min(this.#firstResponseAtMs, this.monotonicMs());
    // The time of an earlier majority stays valid, and decides between two clocks that disagree.
    if (time === undefined) this.#reference = { agreement: "standalone" };
    else if (time.agreement === "majority" || this.#reference.agreement !== "majority") {
      const offsetMs = time.wallMs - this.monotonicMs();
      const { agreement } = time;
      if (agreement !== "unverified") {
        this.#knownOffsetMs = offsetMs;
        this.#isKnownConfirmed = agreement === "majority";
      }
      this.#reference = { agreement, offsetMs: Math.max(offsetMs, this.#knownOffsetMs) };
    }
    if (time !== undefined) {
      const wallMs = Math.floor(this.monotonicMs() + this.#knownOffsetMs);
      this.#store?.recordClusterTime({ wallMs, isConfirmed: this.#isKnownConfirmed });
    }
    this.#wrongController =
      time === undefined
        ? null
        : this.#check({ nodeId: time.controllerId, wallMs: time.controllerWallMs });
    this.#logChange();
  }

  /** Without a second clock, the last confirmed time plus the uptime since. Otherwise -Infinity. */
  get #provenMs(): Millis {
    const isProven = this.#reference.agreement === "unverified" && this.#isKnownConfirmed;
    return isProven ? this.monotonicMs() + this.#knownOffsetMs : -Infinity;
  }

  get #hasWaited(): boolean {
    return this.monotonicMs() - this.#firstResponseAtMs >= secondClockWaitMs;
  }

  #logChange(): void {
    const wrong = this.#checkLocal();
    if (this.#hasWarned === (wrong !== null)) return;
    this.#hasWarned = wrong !== null;
    const { log } = this.#options;
    if (wrong === null) log.info("This node's clock no longer disagrees with the other nodes", {});
    else {
      log.warn("This node's clock disagrees with the other nodes, so retention by time is paused", {
        errorMs: wrong.errorMs,
      });
    }
  }

  #checkLocal(): WrongClock | null {
    return this.#check({ nodeId: this.#options.nodeId, wallMs: this.local.wallMs() });
  }

  #check({ nodeId, wallMs }: { nodeId: NodeId; wallMs: Millis }): WrongClock | null {
    if (this.#reference.agreement === "disputed") return { nodeId, errorMs: null };
    const errorMs = this.#errorOf(wallMs);
    return errorMs === 0 ? null : { nodeId, errorMs };
  }

  /** Returns how far `wallMs` is ahead of the cluster's time, or 0 if it is close enough. */
  #errorOf(wallMs: Millis): Millis {
    if (!("offsetMs" in this.#reference)) return 0;
    const errorMs = Math.round(wallMs - this.monotonicMs() - this.#reference.offsetMs);
    return Math.abs(errorMs) > clockErrorMsMax ? errorMs : 0;
  }
}
