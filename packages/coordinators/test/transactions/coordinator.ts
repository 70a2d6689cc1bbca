import { deepStrictEqual } from "node:assert";
import type { Millis } from "@sordini/base";
import {
  type ReplyTo,
  type TransactionCommand,
  type TransactionContext,
  type TransactionCoordinatorState,
  type TransactionImage,
  type TransactionMetadata,
  type TransactionRecord,
  type TransactionSettings,
  transactionStateMachine as machine,
} from "../../src/transactions/index.ts";

/** Runs the state machine as the coordinator runtime does, with a log in memory. */
export class Coordinator {
  state: TransactionCoordinatorState = machine.emptyState;
  /** The records, after a round trip through their encoding. */
  readonly log: TransactionRecord[] = [];
  now: Millis = 0;
  /** The wall-clock time at which `now` was 0. Changing it makes the wall clock jump. */
  wallOffsetMs: Millis = 1_000_000;
  hasProducerIds = true;
  settings: TransactionSettings & Record<"openTransactionsMax" | "idBytesMax", number> = {
    transactionTimeoutMsMax: 900_000,
    timeoutGraceMs: 0,
    idExpirationMs: 3_600_000,
    openTransactionsMax: 100_000,
    idBytesMax: 256 << 20,
  };
  #nextProducerId = 1;

  get context(): TransactionContext {
    return {
      now: this.now,
      wallMs: this.wallOffsetMs + this.now,
      settings: this.settings,
      takeProducerId: () => (this.hasProducerIds ? this.#nextProducerId++ : null),
      openPortion: {
        used: this.state.image.usage.openTransactions,
        limit: this.settings.openTransactionsMax,
      },
      bytesPortion: { used: this.state.image.usage.bytes, limit: this.settings.idBytesMax },
    };
  }

  metadataOf(transactionalId: string): TransactionMetadata | undefined {
    return this.state.image.ids.get(transactionalId);
  }

  /** Plans the command and commits its records. Each must decode to what was planned. */
  run<C extends TransactionCommand>(command: C): ReplyTo<C> {
    const { state, batch, reply } = machine.plan(this.state, command, this.context);
    for (const record of batch?.records ?? []) {
      const decoded = machine.decodeRecord(machine.encodeRecord(record));
      deepStrictEqual(decoded, record);
      this.log.push(decoded);
    }
    this.state = state;
    return reply as ReplyTo<C>;
  }

  /** Plans the command, and rolls it back as the runtime does after a failed append. */
  runWithFailedAppend(command: TransactionCommand): void {
    const { state } = machine.plan(this.state, command, this.context);
    const reverted = { ...state, image: this.state.image };
    this.state = machine.rebuild(reverted, [command.transactionalId], this.context);
  }

  /** Replaces the coordinator with one that has only the log. */
  takeOver(): void {
    const image = imageOf(this.log);
    const keys = machine.keysOf(image);
    this.state = machine.rebuild({ ...machine.emptyState, image }, keys, this.context);
  }

  /** Advances the time, and wakes the ids that are then due. */
  wait(durationMs: Millis): void {
    this.now += durationMs;
    for (const key of machine.keysOf(this.state.image).toSorted()) {
      if (machine.wakeAt(this.state, key) <= this.now) this.run(machine.wakeCommand(key));
    }
  }

  /** Moves an id to a later epoch, as if many transactions had passed. */
  skipToEpoch(transactionalId: string, producerEpoch: number): void {
    const metadata = this.metadataOf(transactionalId) as TransactionMetadata;
    this.log.push({ transactionalId, metadata: { ...metadata, producerEpoch } });
    this.takeOver();
  }
}

export function imageOf(log: readonly TransactionRecord[]): TransactionImage {
  const records = log.map((record) => ({ record }));
  return machine.replay(machine.emptyState.image, [{ kind: "data", records }]);
}
