import {
  backoffMsDefault,
  commitIntervalMsDefault,
  maxDelayMsDefault,
  maxRecordsDefault,
} from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import {
  checkNumbers,
  checkOptionNames,
  checkTypes,
  type ConsumerSettings,
  formatValue,
  invalid,
  rejectTransactionOptions,
} from "../options/options.ts";
import {
  isTransactional,
  type TransactionalSettings,
  transactionalSettings,
} from "../transactions/settings.ts";
import type {
  BatchRunOptions,
  RetryOptions,
  RunOptions,
  TransactionalRunOptions,
} from "../types/group.ts";

export interface RunSettings extends Required<Pick<RunOptions, "concurrency" | "orderBy">> {
  readonly deadLetter: string | undefined;
  readonly onError: RunOptions["onError"];
  readonly attempts: number;
  readonly backoffMsFirst: number;
  readonly backoffMsMax: number;
}

export type BatchSettings = Required<
  Pick<BatchRunOptions, "minRecords" | "maxRecords" | "maxDelayMs">
>;

/** Validates the options of `run` and applies defaults. Throws INVALID_CONFIG. */
export function runSettings(
  options: RunOptions,
  defaults: Required<RetryOptions> = { attempts: 1, backoffMs: backoffMsDefault },
): RunSettings {
  const known = ["concurrency", "orderBy", "retry", "deadLetter", "onError", "signal"];
  const forTransactions = ["transactionTimeoutMs", "commitIntervalMs", "producer"];
  checkOptionNames(options, {
    subject: "run",
    known: [...known, "transactionalId", ...forTransactions],
  });
  if (!isTransactional(options)) rejectTransactionOptions(options, forTransactions);
  checkTypes(options, {
    orderBy: is.oneOf(["partition", "key"]),
    onError: is.callback,
    signal: is.signal,
  });
  const { deadLetter: topic, onError } = options;
  const deadLetter = typeof topic === "string" ? topic : topic?.name;
  checkTypes({ deadLetter: deadLetter ?? topic }, { deadLetter: is.string });
  const { concurrency = 1, orderBy = "partition", retry = defaults } = options;
  checkOptionNames(retry, {
    subject: "retry",
    known: ["attempts", "backoffMs"],
    required: ["attempts"],
  });
  const { attempts, backoffMs = defaults.backoffMs } = retry;
  const [backoffMsFirst = Number.NaN, backoffMsMax = backoffMsFirst] = [backoffMs].flat();
  checkNumbers({ concurrency }, { concurrency: 1 });
  if (attempts !== Number.POSITIVE_INFINITY) checkNumbers({ attempts }, { attempts: 1 });
  checkNumbers({ backoffMs: backoffMsFirst }, { backoffMs: 0 });
  checkNumbers({ backoffMs: backoffMsMax }, { backoffMs: backoffMsFirst });
  return { concurrency, orderBy, attempts, backoffMsFirst, backoffMsMax, deadLetter, onError };
}

/** Validates the options of `runBatches` and applies defaults. Throws INVALID_CONFIG. */
export function batchRunSettings(
  options: BatchRunOptions,
): RunSettings & { readonly batches: BatchSettings } {
  const sizes = ["minRecords", "maxRecords", "maxDelayMs"];
  const known = [...sizes, "concurrency", "retry", "onError", "signal"];
  checkOptionNames(options, { subject: "runBatches", known });
  const {
    minRecords = 1,
    maxRecords = Math.max(minRecords, maxRecordsDefault),
    maxDelayMs = maxDelayMsDefault,
    ...shared
  } = options;
  const batches = { minRecords, maxRecords, maxDelayMs };
  checkNumbers(batches, { minRecords: 1, maxRecords: 1, maxDelayMs: 0 });
  if (minRecords > maxRecords) {
    throw invalid(`minRecords must not exceed maxRecords, got ${minRecords} and ${maxRecords}`);
  }
  if (options.maxDelayMs !== undefined && options.minRecords === undefined) {
    throw invalid("maxDelayMs requires minRecords, the number of records that a batch waits for");
  }
  return { ...runSettings(shared), batches };
}

/** Validates the options that `run` has with a `transactionalId`. Throws INVALID_CONFIG. */
export function exactlyOnceSettings(
  options: TransactionalRunOptions,
  { isolation }: ConsumerSettings,
): { readonly commitIntervalMs: number; readonly producer: TransactionalSettings } {
  const { transactionalId, transactionTimeoutMs, producer: batching = {} } = options;
  const { commitIntervalMs = commitIntervalMsDefault } = options;
  if (isolation !== "read_committed") {
    throw invalid(`transactionalId requires isolation: "read_committed", got "${isolation}"`);
  }
  if (typeof batching !== "object") {
    throw invalid(`producer must be an object of options, got ${formatValue(batching)}`);
  }
  const timeout = transactionTimeoutMs === undefined ? {} : { transactionTimeoutMs };
  const producer = transactionalSettings({ ...batching, ...timeout, transactionalId });
  checkNumbers({ commitIntervalMs }, { commitIntervalMs: 1 });
  if (commitIntervalMs >= producer.transactionTimeoutMs) {
    throw invalid(
      `commitIntervalMs must be less than transactionTimeoutMs, got ${commitIntervalMs} and ` +
        `${producer.transactionTimeoutMs}`,
    );
  }
  return { commitIntervalMs, producer: { ...producer, isFencedByGroup: true } };
}
