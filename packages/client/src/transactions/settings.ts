import { transactionalIdLengthMax } from "@sordini/base";
import { transactionTimeoutMsDefault } from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import {
  checkNumbers,
  checkTypes,
  invalid,
  producerSettings,
  type ProducerSettings,
} from "../options/options.ts";
import type {
  ProducerOptions,
  TransactionalProducerOptions,
  TransactionOptions,
} from "../types/producer.ts";

export interface TransactionalSettings extends ProducerSettings, Required<TransactionOptions> {
  /**
   * Whether all output is committed with a group member's offsets. The group then fences a zombie
   * (KIP-447), so a producer that cannot tell a timeout from a successor may start again.
   */
  readonly isFencedByGroup?: boolean;
  /** Whether the caller repeats an aborted transaction's work, so that its loop needs no seek. */
  readonly keepsInput?: boolean;
}

/** Whether these options of a producer or of `run` ask for transactions. */
export function isTransactional(options: unknown): options is TransactionOptions {
  return Reflect.get(Object(options), "transactionalId") !== undefined;
}

/** Validates a transactional producer's options and applies defaults. Throws INVALID_CONFIG. */
export function transactionalSettings(
  options: TransactionalProducerOptions & ProducerOptions,
): TransactionalSettings {
  const { transactionalId, transactionTimeoutMs = transactionTimeoutMsDefault, ...rest } = options;
  checkTypes(options, { transactionalId: is.string, transactionTimeoutMs: is.int32 });
  checkNumbers({ transactionTimeoutMs }, { transactionTimeoutMs: 1 });
  const { length } = transactionalId;
  if (length < 1 || length > transactionalIdLengthMax) {
    throw invalid(
      `transactionalId must have 1 to ${transactionalIdLengthMax} characters, got ${length}`,
    );
  }
  const settings = producerSettings(rest);
  if (!settings.idempotent) {
    const given = settings.acks === -1 ? "idempotent: false" : `acks: ${settings.acks}`;
    throw invalid(`Transactions require acks: "all" and idempotent: true, got ${given}`);
  }
  return { ...settings, transactionalId, transactionTimeoutMs };
}
