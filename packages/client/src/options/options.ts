import { quoted, recordBatchBytesMax } from "@sordini/base";
import { compressionCodecs } from "@sordini/records";
import * as v from "valibot";
import { SordiniError } from "../errors.ts";
import {
  batchBytesDefault,
  batchBytesMax,
  bufferBytesDefault,
  clientIdLengthMax,
  closeTimeoutMsDefault,
  deliveryTimeoutMsDefault,
  fetchBytesDefault,
  fetchWaitMsDefault,
  requestBytesDefault,
  topicTimeoutMsDefault,
} from "../limits.ts";
import { adviceOnOption, suggestOption } from "./option-hints.ts";
import * as is from "./option-schemas.ts";
import type { CopyReader } from "@sordini/model";
import type { ClientOptions } from "../types/client.ts";
import type { TopicDefinition } from "../types/topic.ts";
import type { OutOfRangePolicy, PartitionPosition, ConsumerOptions } from "../types/consumer.ts";
import type { GroupOptions } from "../types/group.ts";
import type { Acks, CloseOptions, Partitioner, ProducerOptions } from "../types/producer.ts";

// Validates options and applies their defaults. An invalid option throws a SordiniError that states
// the option, its value and the allowed values.

const clientOptionNames: readonly (keyof ClientOptions)[] = [
  "bootstrap",
  "clientId",
  "tls",
  "schemaRegistry",
  "sasl",
  "connectTimeoutMs",
  "requestTimeoutMs",
  "metadataMaxAgeMs",
  "logger",
];

export function checkClientOptions(options: ClientOptions): void {
  checkOptionNames(options, { subject: "a client", known: clientOptionNames });
  checkTypes(options, { clientId: is.string });
  const length = options.clientId?.length ?? 0;
  if (length > clientIdLengthMax) {
    throw invalid(`clientId must have at most ${clientIdLengthMax} characters, got ${length}`);
  }
}

/**
 * Returns the timeout for `close`, treating a negative value as 0. Throws INVALID_CONFIG for a
 * non-number, which would otherwise drop buffered records.
 */
export function closeTimeoutMs({ timeoutMs = closeTimeoutMsDefault }: CloseOptions): number {
  checkValue(timeoutMs, "timeoutMs", is.number);
  return Math.max(0, timeoutMs);
}

export interface ProducerSettings extends Required<Omit<ProducerOptions, "acks" | "partitioner">> {
  /** The wire value, in which "all" is -1. */
  readonly acks: number;
  readonly partitioner: Partitioner | undefined;
}

export function producerSettings(options: ProducerOptions): ProducerSettings {
  const settings = {
    acks: acksNumber(options.acks ?? "all"),
    idempotent: options.idempotent ?? (options.acks ?? "all") === "all",
    compression: options.compression ?? "none",
    lingerMs: options.lingerMs ?? 0,
    batchBytes: options.batchBytes ?? batchBytesDefault,
    requestBytes: options.requestBytes ?? requestBytesDefault,
    bufferBytes: options.bufferBytes ?? bufferBytesDefault,
    deliveryTimeoutMs: options.deliveryTimeoutMs ?? deliveryTimeoutMsDefault,
    topicTimeoutMs: options.topicTimeoutMs ?? topicTimeoutMsDefault,
    autoCreateTopics: options.autoCreateTopics ?? false,
    partitioner: options.partitioner,
  };
  checkOptionNames(options, {
    subject: "a producer",
    known: [...Object.keys(settings), "transactionalId", "transactionTimeoutMs"],
  });
  rejectTransactionOptions(options, ["transactionTimeoutMs"]);
  checkTypes(settings, { idempotent: is.boolean, autoCreateTopics: is.boolean });
  checkTypes(settings, { partitioner: is.callback });
  const codec = v.picklist(compressionCodecs, `one of ${compressionCodecs.join(", ")}`);
  checkTypes(settings, { compression: codec });
  if (settings.idempotent && settings.acks !== -1) {
    throw invalid(`An idempotent producer requires acks: "all", got acks: ${settings.acks}`);
  }
  checkNumbers(settings, { lingerMs: 0, topicTimeoutMs: 0, deliveryTimeoutMs: 1 });
  checkNumbers(settings, { batchBytes: 128, requestBytes: 1, bufferBytes: 1 });
  settings.batchBytes = Math.min(settings.batchBytes, batchBytesMax);
  settings.requestBytes = Math.min(settings.requestBytes, batchBytesMax);
  return settings;
}

/** Throws if one of these options, which only apply to transactions, is set. */
export function rejectTransactionOptions(options: object, names: readonly string[]): void {
  const orphan = names.find((name) => Reflect.get(options, name) !== undefined);
  if (orphan !== undefined) throw invalid(`${orphan} requires a transactionalId`);
}

function acksNumber(acks: Acks): number {
  if (acks === "all") return -1;
  if (acks === 1 || acks === 0) return acks;
  throw new SordiniError(
    "INVALID_REQUIRED_ACKS",
    `acks must be "all", 1 or 0, got ${formatValue(acks)}`,
  );
}

export type ConsumerSettings = Required<Omit<ConsumerOptions, keyof GroupOptions>> & {
  /** Set if the consumer passes over the redriven copies that are for other groups. */
  readonly copyReader?: CopyReader | null;
};

export const groupOptionNames: readonly (keyof GroupOptions)[] = [
  "group",
  "groupProtocol",
  "instanceId",
  "assignor",
  "preferredPartitions",
  "startAt",
  "autoCommitMs",
  "maxProcessingMs",
  "sessionTimeoutMs",
  "onAssigned",
  "onRevoked",
  "onLost",
];

export function consumerSettings(options: ConsumerOptions): ConsumerSettings {
  const isLiveFeed = options.group === undefined && options.stopAtEnd !== true;
  const settings = {
    from: options.from ?? (isLiveFeed ? "latest" : "earliest"),
    isolation: options.isolation ?? "read_committed",
    stopAtEnd: options.stopAtEnd ?? false,
    outOfRange: options.outOfRange ?? (options.group === undefined ? "error" : "earliest"),
    fetchBytes: options.fetchBytes ?? fetchBytesDefault,
    rack: options.rack ?? "",
    minBytes: options.minBytes ?? 1,
    maxWaitMs: options.maxWaitMs ?? fetchWaitMsDefault,
    maxDecompressedBytes: options.maxDecompressedBytes ?? recordBatchBytesMax,
    topicTimeoutMs: options.topicTimeoutMs ?? topicTimeoutMsDefault,
    autoCreateTopics: options.autoCreateTopics ?? false,
  } as const;
  checkOptionNames(options, {
    subject: "a consumer",
    known: [...groupOptionNames, ...Object.keys(settings)],
  });
  checkNumbers(settings, { fetchBytes: 1, minBytes: 0, maxWaitMs: 1 });
  checkNumbers(settings, { maxDecompressedBytes: 1, topicTimeoutMs: 0 });
  checkTypes(settings, {
    rack: is.string,
    stopAtEnd: is.boolean,
    autoCreateTopics: is.boolean,
  });
  checkTypes(settings, { isolation: is.oneOf(["read_committed", "read_uncommitted"]) });
  if (typeof settings.outOfRange !== "function") checkOutOfRange(settings);
  return settings;
}

/** Returns what the `outOfRange` option says about a partition whose position is not in its log. */
export function outOfRangePolicyOf(
  option: ConsumerSettings["outOfRange"],
  { topic, partition, position }: PartitionPosition,
): OutOfRangePolicy {
  if (typeof option !== "function") return option;
  const outOfRange = option({ topic, partition, position }) ?? null;
  checkOutOfRange({ outOfRange });
  return outOfRange;
}

function checkOutOfRange(options: { readonly outOfRange: unknown }): void {
  checkTypes(options, { outOfRange: is.oneOf(["earliest", "latest", "error"]) });
}

export interface OptionNames {
  /** What the options belong to, including the article, such as "a producer". */
  readonly subject: string;
  readonly known: readonly string[];
  /** The options in `known` that have no default. */
  readonly required?: readonly string[];
}

/**
 * Throws for an unknown option or a missing required one. In untyped code, a mistyped option or one
 * from another client would otherwise be ignored silently.
 */
export function checkOptionNames(
  options: unknown,
  { subject, known, required = [] }: OptionNames,
): void {
  if (typeof options !== "object" || options === null || Array.isArray(options)) {
    const shape = (required.length > 0 ? required : known).join(", ");
    throw invalid(`Expected an object { ${shape} } for ${subject}, got ${formatValue(options)}`);
  }
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const advice = adviceOnOption(unknown);
    if (advice !== undefined)
      throw invalid(`Unsupported option ${unknown} for ${subject}: ${advice}`);
    const suggestion = suggestOption(unknown, known);
    const hint = suggestion === undefined ? "" : ` (did you mean ${suggestion}?)`;
    const all = known.toSorted().join(", ");
    throw invalid(`Unknown option ${unknown} for ${subject}${hint}. Valid options: ${all}`);
  }
  const missing = required.find((name) => Reflect.get(options, name) === undefined);
  if (missing !== undefined) throw invalid(`Missing option ${missing} for ${subject}`);
}

/** The schema of each option, from `option-schemas.ts`. */
type Fields = Readonly<Record<string, v.GenericSchema>>;

/** Throws for an option that is unknown, missing or invalid. */
export function checkOptions(
  options: object,
  { fields, ...names }: Omit<OptionNames, "known"> & { readonly fields: Fields },
): void {
  checkOptionNames(options, { ...names, known: Object.keys(fields) });
  checkTypes(options, fields);
}

/**
 * Throws unless each option in `fields` is absent or matches its schema. Encoding a request would
 * otherwise coerce "false" to true and "first" to 0.
 */
export function checkTypes(options: object, fields: Fields): void {
  for (const [name, schema] of Object.entries(fields)) {
    const value: unknown = Reflect.get(options, name);
    if (value !== undefined && schema !== is.anything) checkValue(value, name, schema);
  }
}

function checkValue(value: unknown, name: string, schema: v.GenericSchema): void {
  if (typeof value === "string") checkWellFormed(value, name);
  const { issues } = v.safeParse(schema, value);
  if (issues === undefined) return;
  throw invalid(`${name} must be ${issues[0].message}, got ${formatValue(value)}`);
}

/** Throws unless `nodeId` is a 32-bit integer. Unlike an option, it must not be absent. */
export function checkNodeId(nodeId: number, name = "nodeId"): void {
  checkValue(nodeId ?? null, name, is.int32);
}

/** Throws unless `names` is an array of strings. */
export function checkNames(names: readonly unknown[], subject: string): void {
  checkArray(names, subject);
  for (const name of names) {
    if (typeof name !== "string")
      throw invalid(`The ${subject} must be strings, got ${formatValue(name)}`);
    checkWellFormed(name, `one of the ${subject}`);
  }
}

/** Throws for a string with a lone surrogate, which brokers could not decode as UTF-8. */
export function checkWellFormed(text: string, subject: string): void {
  if (!text.isWellFormed()) throw invalid(`Invalid Unicode in ${subject}: ${formatValue(text)}`);
}

/** Validates serdes up front. Otherwise a mistake would dead-letter every record. */
export function checkSerdes(topic: TopicDefinition): void {
  for (const side of ["key", "value"] as const) {
    const serde = topic[side];
    if (serde === undefined || typeof serde?.deserialize === "function") continue;
    throw invalid(`Cannot read ${formatValue(topic.name)}: ${notASerde(side, serde)}`);
  }
}

/** Returns the message for a topic definition whose key or value is not a serde. */
export function notASerde(side: string, given: unknown): string {
  const allowed = "bytes, string, json(), json(schema) or { serialize, deserialize }";
  return `the topic's ${side} must be ${allowed}, got ${formatValue(given)}`;
}

/** Formats any value for an error message. Strings are quoted so that "5" differs from 5. */
export function formatValue(value: unknown): string {
  if (typeof value === "string") return quoted(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (Array.isArray(value)) return "an array";
  return typeof value === "object" && value !== null ? "an object" : String(value);
}

/** Throws unless each option in `minimums` is an integer of at least its minimum. */
export function checkNumbers(
  options: Readonly<Record<string, unknown>> | object,
  minimums: Readonly<Record<string, number>>,
): void {
  for (const [name, minimum] of Object.entries(minimums)) {
    checkValue(Reflect.get(options, name), name, is.atLeast(minimum));
  }
}

/** Throws unless `handler` is a function. `example` shows a correct call. */
export function checkHandler(handler: unknown, example: string): void {
  if (typeof handler === "function") return;
  throw invalid(`The handler must be a function, got ${formatValue(handler)}. Example: ${example}`);
}

/** Throws unless `value` is an array. A bare string would be iterated letter by letter. */
export function checkArray(value: unknown, subject: string): void {
  if (!Array.isArray(value)) throw notAList(value, subject);
}

/** Like `checkArray`, but also accepts other iterables such as a Set or a generator. */
export function checkIterable(value: unknown, subject: string): void {
  const isIterable = typeof value === "object" && value !== null && Symbol.iterator in value;
  if (!isIterable) throw notAList(value, subject);
}

function notAList(value: unknown, subject: string): SordiniError {
  const given = typeof value === "string" ? `"${value}"` : `a value of type ${typeof value}`;
  return invalid(`The ${subject} must be an array, even for a single item, got ${given}`);
}

export function invalid(message: string): SordiniError {
  return new SordiniError("INVALID_CONFIG", message);
}

/** Completes an error about a string that is not well formed. */
export const loneSurrogateProblem =
  "has a lone surrogate, such as half of an emoji, which UTF-8 cannot hold. Call toWellFormed().";
