import type { LogSink, NodeId, Timer, Timers } from "@sordini/base";
import type { NodeAddress, TrustProbe } from "@sordini/peers";

export interface PeerAcceptanceOptions {
  /** Returns the other nodes of this node's role that are expected to respond. */
  readonly peers: () => readonly NodeAddress[];
  readonly probe: (peer: NodeAddress) => Promise<TrustProbe>;
  /** Returns why any peer would refuse to connect to this node, or null. */
  readonly checkOwn: () => string | null;
  /** Called after each round of probes. */
  readonly onChecked: () => void;
  readonly timers: Pick<Timers, "after">;
  readonly log: LogSink;
}

const roundPauseMs = 2_000;

/**
 * Keeps a node from being ready while its peers refuse it. It probes them until one has accepted
 * this node, and does nothing after that. An unreachable peer is ignored.
 */
export class PeerAcceptance {
  readonly #options: PeerAcceptanceOptions;
  #phase: "idle" | "probing" | "closed" = "idle";
  #isReady = false;
  #refusal: string | null = null;
  #timer: Timer | null = null;

  constructor(options: PeerAcceptanceOptions) {
    this.#options = options;
  }

  /** False until the first round has ended, and while there is a refusal. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** Why the peers refuse this node, with the fix, or null. */
  get refusal(): string | null {
    return this.#refusal;
  }

  /** Starts probing. Later calls have no effect. */
  start(): void {
    if (this.#phase !== "idle") return;
    this.#phase = "probing";
    void this.#runRound();
  }

  close(): void {
    this.#phase = "closed";
    this.#timer?.cancel();
  }

  async #runRound(): Promise<void> {
    const { onChecked, timers, log } = this.#options;
    const refusals = await this.#collectRefusals();
    if (this.#phase === "closed") return;
    // One newcomer with wrong settings must not take a node that is ready out of service.
    const isRefused = refusals !== null && refusals.size >= (this.#isReady ? 2 : 1);
    const [reason = null] = isRefused ? refusals.values() : [];
    if (isRefused && this.#refusal === null) {
      const nodes = [...refusals.keys()];
      log.error("This node is not ready, because the other nodes refuse it", { nodes, reason });
    }
    this.#refusal = reason;
    this.#isReady = !isRefused;
    onChecked();
    if (refusals !== null) this.#timer = timers.after(roundPauseMs, () => void this.#runRound());
  }

  /** Resolves to null as soon as one peer accepts this node. */
  #collectRefusals(): Promise<ReadonlyMap<NodeId, string> | null> {
    const { peers, probe, checkOwn } = this.#options;
    const refusals = new Map<NodeId, string>();
    const accepted = Promise.withResolvers<null>();
    const probes = peers().map(async (peer) => {
      const outcome = await probe(peer);
      if (outcome.kind === "unreachable") return;
      const reason = outcome.kind === "refused" ? outcome.reason : checkOwn();
      if (reason === null) accepted.resolve(null);
      else refusals.set(peer.nodeId, reason);
    });
    return Promise.race([accepted.promise, Promise.all(probes).then(() => refusals)]);
  }
}
