import type { Millis, Rng } from "@sordini/base";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { MarkerWriter, TransactionVerifier } from "../transaction-ports.ts";
import type { CallBroker, PeerOutcome, PeerRequest, QueueRequest } from "../transaction-stream.ts";
import { TransactionCoordinator, type TransactionCoordinatorOptions } from "./coordinator.ts";
import { MarkerSender } from "./marker-sender.ts";
import { PeerClient, type PeerClientOptions } from "./peer-client.ts";
import { PeerServer } from "./peer-server.ts";
import { Verifier } from "./verifier.ts";

export interface TransactionExchangeOptions
  extends Omit<TransactionCoordinatorOptions, "markers">,
    Pick<PeerClientOptions, "peers" | "listener" | "identity"> {
  readonly rng: Rng;
  /** Writes a marker to a partition that this broker leads. */
  readonly writeMarker: MarkerWriter["writeMarker"];
  readonly serveBackupRequest: (json: string, timeoutMs: Millis) => Promise<PeerOutcome>;
  readonly serveQueueRequest: (request: QueueRequest, timeoutMs: Millis) => Promise<PeerOutcome>;
}

/**
 * Connects a broker's transaction coordinator with the partition leaders of the cluster:
 *
 * ```
 * partition leader ─▶ Verifier ──────┐                 ┌─▶ TransactionCoordinator.verify
 *                                    ├─▶ PeerClient ─▶ PeerServer
 * TransactionShard ─▶ MarkerSender ──┘                 └─▶ MarkerRouter
 * ```
 */
export class TransactionExchange {
  readonly coordinator: TransactionCoordinator;
  readonly verifier: TransactionVerifier;
  readonly server: PeerServer;
  /** Share groups and the scheduler send their calls over the same streams. */
  readonly callBroker: CallBroker;
  readonly #client: PeerClient;

  constructor(options: TransactionExchangeOptions) {
    const serveLocally = (request: PeerRequest, timeoutMs: Millis): Promise<PeerOutcome> => {
      if (request.kind === "verify") return this.coordinator.verify(request, timeoutMs);
      if (request.kind === "marker") return options.writeMarker(request, timeoutMs);
      if (request.kind === "backup") return options.serveBackupRequest(request.json, timeoutMs);
      return options.serveQueueRequest(request, timeoutMs);
    };
    const brokers = new PeerClient({ ...options, serveLocally });
    const markers = new MarkerSender({ ...options, brokers });
    this.#client = brokers;
    this.callBroker = brokers.call;
    this.coordinator = new TransactionCoordinator({ ...options, markers });
    this.server = new PeerServer({ ...options, serveLocally });
    this.verifier = new Verifier({ ...options, brokers, coordinator: this.coordinator });
  }

  /** Called after each change to the cluster metadata. */
  onMetadata(): void {
    this.coordinator.onMetadata();
    this.#client.onMetadata();
  }

  onLeader(leader: LeaderReplica): void {
    this.coordinator.onLeader(leader);
  }

  /** Closes the streams to and from other brokers. The shards stop with their partitions. */
  stop(): void {
    this.#client.stop();
    this.server.stop();
  }
}
