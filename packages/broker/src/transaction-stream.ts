import type { Epoch, Failure, Millis, NodeId } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { BrokerHello } from "./controller/broker-identity.ts";
import type {
  LoadedShareState,
  LoadShareState,
  LogOffsets,
  WriteShareState,
} from "./queue-ports.ts";
import type { MarkerRequest, VerifyRequest } from "./transaction-ports.ts";

// The stream on which one broker calls the coordinators and the partitions of another.
// Calls arrive in order, and each result returns as soon as it is known, so a slow call delays no
// other (docs/adr/0038).

export interface TransactionHello extends BrokerHello {
  /** Increases with each stream that the caller opens. A new stream replaces earlier ones. */
  readonly streamId: number;
}

export type PeerRequest = PeerVerify | PeerMarker | QueueRequest | PeerBackup;

/** One step of a backup. `backup/peer-calls.ts` defines the JSON of the request and the reply. */
export interface PeerBackup {
  readonly kind: "backup";
  readonly json: string;
}

/** The calls of `ShareStateStore` and `PartitionLeaders`. */
export type QueueRequest =
  | LoadShareState
  | WriteShareState
  | { readonly kind: "append"; readonly partition: PartitionRef; readonly batch: Uint8Array }
  | { readonly kind: "readOffsets"; readonly partition: PartitionRef };

interface Replies {
  readonly verify: null;
  readonly marker: null;
  readonly loadShareState: LoadedShareState;
  readonly writeShareState: null;
  readonly append: null;
  readonly readOffsets: LogOffsets;
  readonly backup: PeerBackup;
}

export type PeerOutcome<R extends PeerRequest = PeerRequest> = Replies[R["kind"]] | Failure;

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
  /** Set if the call has succeeded and returns a value. */
  readonly reply?: LoadedShareState | LogOffsets | PeerBackup;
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
