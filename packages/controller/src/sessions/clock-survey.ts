import type { Clock, Millis, NodeId } from "@sordini/base";
import { brokersOf, clockErrorMsMax, type ClusterTime, type Image } from "@sordini/metadata";
import type { VoterClocks } from "../quorum/voter-clocks.ts";

export interface ClockSurveyOptions {
  readonly nodeId: NodeId;
  /** This controller's `sordini.host.id`. */
  readonly hostId: string | undefined;
  readonly clock: Clock;
  readonly voterClocks: VoterClocks;
  readonly image: () => Image;
}

interface Median {
  readonly offsetMs: Millis;
  readonly agreement: ClusterTime["agreement"];
}

/** A smaller change of a reading is network jitter, and does not cause a new calculation. */
const jitterMs = 500;

/**
 * Compares the wall clocks of the active controller and of the brokers that have a session
 * (docs/design/compaction.md#clocks). The controller's own clock counts no more than any other.
 */
export class ClockSurvey {
  readonly #options: ClockSurveyOptions;
  /** Each node's wall clock minus this controller's monotonic clock, which never jumps. */
  readonly #offsetsMs = new Map<NodeId, Millis>();
  #cached: { readonly brokers: Image["brokers"]; readonly median: Median | null } | null = null;

  constructor(options: ClockSurveyOptions) {
    this.#options = options;
  }

  /** Records what a node's wall clock shows now. */
  record({ nodeId, wallMs }: { readonly nodeId: NodeId; readonly wallMs: Millis }): void {
    const offsetMs = wallMs - this.#options.clock.monotonicMs();
    const knownMs = this.#offsetsMs.get(nodeId);
    if (knownMs !== undefined && Math.abs(offsetMs - knownMs) < jitterMs) return;
    this.#offsetsMs.set(nodeId, offsetMs);
    // After a failover, all brokers report again. One more vote for the majority changes nothing.
    const median = this.#cached?.median;
    const agrees =
      median?.agreement === "majority" && Math.abs(offsetMs - median.offsetMs) < jitterMs;
    if (knownMs !== undefined || !agrees) this.#cached = null;
  }

  forget(nodeId: NodeId): void {
    if (this.#offsetsMs.delete(nodeId)) this.#cached = null;
  }

  /** Returns the cluster's time, or undefined if the cluster has no other broker or voter. */
  time(): ClusterTime | undefined {
    const { nodeId, clock } = this.#options;
    const controllerWallMs = Math.floor(clock.wallMs());
    this.record({ nodeId, wallMs: controllerWallMs });
    const image = this.#options.image();
    if (this.#cached?.brokers !== image.brokers) {
      this.#cached = { brokers: image.brokers, median: this.#median(image) };
    }
    const median = this.#withVoters(this.#cached.median);
    if (median === null) return undefined;
    const { offsetMs, agreement } = median;
    const wallMs = Math.floor(clock.monotonicMs() + offsetMs);
    return { wallMs, agreement, controllerId: nodeId, controllerWallMs };
  }

  /** Consults the other voters while no broker provides a second clock. */
  #withVoters(ofBrokers: Median | null): Median | null {
    if (ofBrokers !== null && ofBrokers.agreement !== "unverified") return ofBrokers;
    const { clock, voterClocks } = this.#options;
    const { offsetsMs } = voterClocks;
    if (offsetsMs.length === 0) return ofBrokers;
    if (ofBrokers === null) return medianOf([clock.wallMs() - clock.monotonicMs(), ...offsetsMs]);
    const median = medianOf([ofBrokers.offsetMs, ...offsetsMs]);
    // A voter may share this host's clock, so deletions still wait for another host's broker.
    return median.agreement === "majority" ? { ...median, agreement: "unverified" } : median;
  }

  #median(image: Image): Median | null {
    const hosts = new Map([[this.#options.nodeId, this.#options.hostId ?? null]]);
    for (const { brokerId, hostId } of brokersOf(image)) hosts.set(brokerId, hostId ?? null);
    if (hosts.size === 1) return null;
    // The nodes of one host share a clock, so they get one vote unless there is no other host.
    const votesByHost = new Set(hosts.values()).size > 1;
    const votes = new Map<string | NodeId, Millis>();
    for (const [nodeId, offsetMs] of this.#offsetsMs) {
      const voter = votesByHost ? (hosts.get(nodeId) ?? nodeId) : nodeId;
      votes.set(voter, Math.max(offsetMs, votes.get(voter) ?? offsetMs));
    }
    return medianOf([...votes.values()]);
  }
}

function medianOf(offsetsMs: readonly Millis[]): Median {
  const sorted = offsetsMs.toSorted((a, b) => a - b);
  // Of two clocks this picks the later one, because a late timestamp only delays a deletion.
  const offsetMs = sorted[Math.floor(sorted.length / 2)] as Millis;
  if (sorted.length === 1) return { offsetMs, agreement: "unverified" };
  const close = sorted.filter((each) => Math.abs(each - offsetMs) <= clockErrorMsMax);
  return { offsetMs, agreement: close.length > sorted.length / 2 ? "majority" : "disputed" };
}
