import type { Failure, Millis, NodeId } from "@sordini/base";
import type {
  ProducerIdentity,
  TransactionalIdentity,
  TransactionRef,
  TransactionResult,
} from "@sordini/model";
import type { TransactionDescription } from "@sordini/coordinators/transactions";
import type { TopicPartition } from "@sordini/metadata";
import type { Call } from "../admission/caller.ts";

/**
 * The interface through which the operation table calls the transaction coordinator. Errors are
 * returned and never thrown. Any call may fail with NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS,
 * CONCURRENT_TRANSACTIONS or COORDINATOR_NOT_AVAILABLE. After the last of these the outcome is
 * unknown. A fenced producer gets PRODUCER_FENCED.
 */
export interface TransactionsApi {
  /** Returns the coordinator of a transactional id. The first call creates its internal topic. */
  coordinatorOf(transactionalId: string, call: Call): Promise<NodeId | Failure>;
  /** Aborts the id's open transaction, fences its earlier producers and returns a new epoch. */
  init(request: InitTransactionsRequest, call: Call): Promise<ProducerIdentity | Failure>;
  /** Adds partitions, which must exist, to a version 1 transaction, and begins it if necessary. */
  addPartitions(request: AddPartitionsRequest, call: Call): Promise<Failure | null>;
  /** Adds the group's partition of `__consumer_offsets` to a version 1 transaction. */
  addOffsets(request: AddOffsetsRequest, call: Call): Promise<Failure | null>;
  /**
   * Commits or aborts. It resolves once the decision is durable, to the identity for the producer's
   * next transaction. The markers follow.
   */
  end(request: EndTransactionRequest, call: Call): Promise<ProducerIdentity | Failure>;
  /**
   * Aborts the id's open transaction on behalf of an operator, and fences its producer. It changes
   * nothing if no transaction is open.
   */
  abort(transactionalId: string, call: Call): Promise<{ readonly wasOpen: boolean } | Failure>;
  /** Attaches the session of a producer that was initialized with `hasSession`. */
  openSession(
    producer: TransactionalIdentity,
    events: ProducerSessionEvents,
    call: Call,
  ): Promise<ProducerSession | Failure>;
  /** Describes one id, or fails with TRANSACTIONAL_ID_NOT_FOUND. */
  describe(transactionalId: string, call: Call): Promise<TransactionDescription | Failure>;
  /**
   * Describes the ids in these partitions of `__transaction_state`, in no particular order. By
   * default it describes all ids that this broker coordinates.
   */
  list(
    call: Call,
    partitions?: readonly number[],
  ): Promise<readonly TransactionDescription[] | Failure>;
}

export interface InitTransactionsRequest {
  readonly transactionalId: string;
  /** How long a transaction may stay open, at most `transaction.max.timeout.ms`. */
  readonly transactionTimeoutMs: Millis;
  /** The identity of a producer that wants its own next epoch (KIP-360), or null for a new one. */
  readonly known: ProducerIdentity | null;
  /** If true, an open transaction is aborted soon after the producer's session has closed. */
  readonly hasSession: boolean;
}

export interface AddPartitionsRequest extends TransactionalIdentity {
  readonly partitions: readonly TopicPartition[];
}

export interface AddOffsetsRequest extends TransactionalIdentity {
  readonly groupId: string;
}

export interface EndTransactionRequest extends TransactionRef {
  readonly result: TransactionResult;
}

export interface ProducerSessionEvents {
  /** Called at most once, when the producer is fenced or another broker becomes its coordinator. */
  onEnded(reason: Failure): void;
}

export interface ProducerSession {
  /** How long the producer may be without a session before its open transaction is aborted. */
  readonly graceMs: Millis;
  /** Reports that the session closed. */
  close(): void;
}
