import type { Epoch, Failure, Millis, NodeId } from "@sordini/base";
import type { BrokerHello } from "./broker-identity.ts";
import type { EncodedCall } from "./peer-calls.ts";
import type { MarkerRequest, VerifyRequest } from "./transaction-ports.ts";

// The stream on which one broker calls the coordinators and the partitions of another.
// Calls arrive in order, and each result returns as soon as it is known, so a slow call delays no
// other (docs/design/transactions.md#delayed-requests).

export interface PeerHello extends BrokerHello {
  /** Increases with each stream that the caller opens. A new stream replaces earlier ones. */
  readonly streamId: number;
}

/** Verifications and markers are on the data path, so they have their own binary encoding. */
export type PeerRequest = PeerVerify | PeerMarker | (EncodedCall & { readonly kind: "call" });

export type PeerOutcome<R extends PeerRequest = PeerRequest> =
  (R extends EncodedCall ? Uint8Array : never) | Failure | null;

/**
 * Makes one attempt to run a request on a broker, which may be this one. Never rejects. After
 * NETWORK_EXCEPTION the outcome is unknown.
 */
export type CallBroker = <R extends PeerRequest>(
  brokerId: NodeId,
  request: R,
  timeoutMs: Millis,
) => Promise<PeerOutcome<R>>;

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
  /** The encoded response, if a call of the table has succeeded. */
  readonly reply?: Uint8Array;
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
