import {
  Backoff,
  type Clock,
  type Failure,
  failure,
  isRetriable,
  type Millis,
  type Rng,
  type Timers,
} from "@sordini/base";
import { partitionOf } from "@sordini/metadata";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { PendingCall } from "../coordinator/pending-call.ts";
import { reconnectBackoff } from "../limits.ts";
import type { TransactionVerifier, VerifyRequest } from "../ports/transaction-ports.ts";
import type { TransactionCoordinator } from "./coordinator.ts";
import type { PeerClient } from "../peers/peer-client.ts";

export interface VerifierOptions {
  readonly view: Pick<ClusterView, "image">;
  readonly coordinator: Pick<TransactionCoordinator, "coordinatorOf">;
  readonly brokers: Pick<PeerClient, "call">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly rng: Rng;
}

/** Sends a verification to the transaction's coordinator, and retries temporary errors. */
export class Verifier implements TransactionVerifier {
  readonly #options: VerifierOptions;

  constructor(options: VerifierOptions) {
    this.#options = options;
  }

  verify(request: VerifyRequest, timeoutMs: Millis): Promise<Failure | null> {
    const call = new PendingCall<null>(this.#options.wheel, { id: 0, timeoutMs });
    void this.#retry(request, call);
    return call.reply;
  }

  async #retry(request: VerifyRequest, call: PendingCall<null>): Promise<void> {
    const { view, clock, timers, rng } = this.#options;
    const backoff = new Backoff({ timers, rng });
    while (!call.isFinished) {
      const result = await this.#attempt(request, call.dueMs - clock.monotonicMs());
      if (result === null || !isTransient(result)) return call.respond(result);
      if (partitionOf(view.image, request.partition) === undefined) return call.respond(deleted);
      await backoff.pause(reconnectBackoff);
    }
  }

  async #attempt(request: VerifyRequest, timeoutMs: Millis): Promise<Failure | null> {
    const { coordinator, brokers } = this.#options;
    const brokerId = await coordinator.coordinatorOf(request.transactionalId, { timeoutMs });
    if (typeof brokerId !== "number") return brokerId;
    return brokers.call(brokerId, { ...request, kind: "verify" }, timeoutMs);
  }
}

const deleted = failure("COORDINATOR_NOT_AVAILABLE", "The topic has been deleted");

function isTransient({ error }: Failure): boolean {
  return isRetriable(error) || error === "BROKER_NOT_AVAILABLE";
}
