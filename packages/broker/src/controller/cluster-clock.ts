import type { Clock, LogSink, Millis, NodeId } from "@sordini/base";
import type { WrongClock } from "@sordini/model/health";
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

type TimeStore = Pick<LogDirectory, "clusterTimeMs" | "recordClusterTime">;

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
 * deleting data (I81, docs/adr/0081). The cluster's time advances with the monotonic clock between
 * heartbeats, so the first read after a jump of the wall clock already notices the jump.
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

  constructor(options: ClusterClockOptions) {
    this.local = options.local;
    this.#options = options;
  }

  /** Takes the time that an earlier process stored as a lower bound, and stores later times. */
  restore(store: TimeStore): void {
    this.#store = store;
    this.#knownOffsetMs = store.clusterTimeMs - this.monotonicMs();
  }

  monotonicMs(): Millis {
    return this.local.monotonicMs();
  }

  /** Returns the local wall clock, or the cluster's time while the two disagree. */
  wallMs(): Millis {
    const localMs = this.local.wallMs();
    return localMs - this.#errorOf(localMs);
  }

  /** True unless other nodes have confirmed the local clock. Nothing may then expire by age. */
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

  /** The clocks of this broker and of the active controller, if they are wrong or disputed. */
  get wrongClocks(): WrongClock[] {
    return [this.#checkLocal(), this.#wrongController].filter((each) => each !== null);
  }

  /** Called with each heartbeat response. */
  onClusterTime(time: ClusterTime | undefined): void {
    // The time of an earlier majority stays valid, and decides between two clocks that disagree.
    if (time === undefined) this.#reference = { agreement: "standalone" };
    else if (time.agreement === "majority" || this.#reference.agreement !== "majority") {
      const offsetMs = time.wallMs - this.monotonicMs();
      const { agreement } = time;
      if (agreement !== "unverified") this.#knownOffsetMs = offsetMs;
      this.#reference = { agreement, offsetMs: Math.max(offsetMs, this.#knownOffsetMs) };
    }
    if (time !== undefined) {
      this.#store?.recordClusterTime(Math.floor(this.monotonicMs() + this.#knownOffsetMs));
    }
    this.#wrongController =
      time === undefined
        ? null
        : this.#check({ nodeId: time.controllerId, wallMs: time.controllerWallMs });
    this.#logChange();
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
