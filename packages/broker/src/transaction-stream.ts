import type { Epoch, Failure, Millis } from "@sordini/base";
import type { BrokerHello } from "./controller/broker-identity.ts";
import type { MarkerRequest, VerifyRequest } from "./transaction-ports.ts";

// The stream on which one broker calls the transaction coordinator and the partitions of another.
// Calls arrive in order, and each result returns as soon as it is known, so a slow call delays no
// other (docs/adr/0038).

export interface TransactionHello extends BrokerHello {
  /** Increases with each stream that the caller opens. A new stream replaces earlier ones. */
  readonly streamId: number;
}

export type PeerRequest = PeerVerify | PeerMarker;

export interface PeerVerify extends VerifyRequest {
  readonly kind: "verify";
}

export interface PeerMarker extends MarkerRequest {
  readonly kind: "marker";
  /** The marker is valid only in this leader epoch of its partition. */
  readonly leaderEpoch: Epoch;
}

export interface PeerCall {
  readonly callId: number;
  readonly timeoutMs: Millis;
  readonly request: PeerRequest;
}

export interface PeerResult {
  readonly callId: number;
  readonly failure: Failure | null;
}

/** The calling broker's end of the stream. */
export interface CallerStream {
  send(calls: readonly PeerCall[]): void;
  /** Closes the stream. No event is delivered afterwards. */
  close(): void;
}

export interface CallerEvents {
  onResults(results: readonly PeerResult[]): void;
  onClosed(reason: string): void;
}

/** The called broker's end of the stream. */
export interface CalleeStream {
  send(results: readonly PeerResult[]): void;
  close(reason: Failure): void;
}

export interface CalleeEvents {
  onCalls(calls: readonly PeerCall[]): void;
  onClosed(): void;
}
