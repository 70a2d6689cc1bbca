import { quoted } from "@sordini/base";
import { compressionCodecs } from "@sordini/records";
import { SordiniError } from "./errors.ts";
import {
  batchBytesDefault,
  batchBytesMax,
  bufferBytesDefault,
  clientIdLengthMax,
  closeTimeoutMsDefault,
  decompressedBytesMaxDefault,
  deliveryTimeoutMsDefault,
  fetchBytesDefault,
  fetchWaitMsDefault,
  requestBytesDefault,
  topicTimeoutMsDefault,
} from "./limits.ts";
import { meantOption } from "./option-hints.ts";
import type { ClientOptions } from "./types/client.ts";
import type { OnWaiting } from "./types/waiting.ts";
import type { ConsumerOptions } from "./types/consumer.ts";
import type { GroupOptions } from "./types/group.ts";
import type { Acks, CloseOptions, Partitioner, ProducerOptions } from "./types/producer.ts";

// Options with their defaults, checked. What is wrong throws a SordiniError that names the option,
// its value and what it may be.

const clientOptionNames: readonly (keyof ClientOptions)[] = [
  "bootstrap",
  "clientId",
  "connectTimeoutMs",
  "requestTimeoutMs",
  "metadataMaxAgeMs",
  "onWaiting",
];

export function checkClientOptions(options: ClientOptions): void {
  refuseUnknown(options, { what: "a client", known: clientOptionNames });
  checkTypes(options, { clientId: "string", onWaiting: "function" });
  const length = options.clientId?.length ?? 0;
  if (length > clientIdLengthMax) {
    throw invalid(`clientId has ${length} characters; it may have ${clientIdLengthMax}`);
  }
}

/**
 * How long a `close` waits: not at all where what is left of a deadline is negative. Throws
 * INVALID_CONFIG for what is no number, which must not give records up.
 */
export function closeTimeoutMs({ timeoutMs = closeTimeoutMsDefault }: CloseOptions): number {
  if (typeof timeoutMs === "number" && !Number.isNaN(timeoutMs)) return Math.max(0, timeoutMs);
  throw invalid(`timeoutMs is ${shown(timeoutMs)}; it may be a number`);
}

export interface ProducerSettings
  extends Required<Omit<ProducerOptions, "acks" | "partitioner" | "onWaiting">> {
  /** As the protocol writes it: "all" is -1. */
  readonly acks: number;
  readonly partitioner: Partitioner | undefined;
  readonly onWaiting: OnWaiting | undefined;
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
    partitioner: options.partitioner,
    onWaiting: options.onWaiting,
  };
  refuseUnknown(options, { what: "a producer", known: Object.keys(settings) });
  checkTypes(settings, { idempotent: "boolean", partitioner: "function", onWaiting: "function" });
  if (!compressionCodecs.includes(settings.compression)) {
    const allowed = compressionCodecs.join(", ");
    throw invalid(`compression is "${settings.compression}"; it may be ${allowed}`);
  }
  if (settings.idempotent && settings.acks !== -1) {
    const why = "a leader that has alone what it acknowledged may lose it, and the order with it";
    throw invalid(
      `idempotent is true with acks: ${settings.acks}; it needs acks: "all", as ${why}`,
    );
  }
  checkNumbers(settings, { lingerMs: 0, topicTimeoutMs: 0, deliveryTimeoutMs: 1 });
  checkNumbers(settings, { batchBytes: 128, requestBytes: 1, bufferBytes: 1 });
  settings.batchBytes = Math.min(settings.batchBytes, batchBytesMax);
  settings.requestBytes = Math.min(settings.requestBytes, batchBytesMax);
  return settings;
}

function acksNumber(acks: Acks): number {
  if (acks === "all") return -1;
  if (acks === 1 || acks === 0) return acks;
  throw new SordiniError(
    "INVALID_REQUIRED_ACKS",
    `acks is ${shown(acks)}; it may be "all", 1 or 0`,
  );
}

export interface ConsumerSettings
  extends Required<Omit<ConsumerOptions, keyof GroupOptions | "onWaiting">> {
  readonly onWaiting: OnWaiting | undefined;
}

export const groupOptionNames: readonly (keyof GroupOptions)[] = [
  "group",
  "instanceId",
  "assignor",
  "autoCommitMs",
  "maxProcessingMs",
  "onAssigned",
  "onRevoked",
  "onLost",
];

export function consumerSettings(options: ConsumerOptions): ConsumerSettings {
  const settings = {
    from: options.from ?? "latest",
    stopAtEnd: options.stopAtEnd ?? false,
    outOfRange: options.outOfRange ?? (options.group === undefined ? "error" : "earliest"),
    fetchBytes: options.fetchBytes ?? fetchBytesDefault,
    minBytes: options.minBytes ?? 1,
    maxWaitMs: options.maxWaitMs ?? fetchWaitMsDefault,
    decompressedBytesMax: options.decompressedBytesMax ?? decompressedBytesMaxDefault,
    topicTimeoutMs: options.topicTimeoutMs ?? topicTimeoutMsDefault,
    onWaiting: options.onWaiting,
  } as const;
  refuseUnknown(options, {
    what: "a consumer",
    known: [...groupOptionNames, ...Object.keys(settings)],
  });
  checkNumbers(settings, { fetchBytes: 1, minBytes: 0, maxWaitMs: 1 });
  checkNumbers(settings, { decompressedBytesMax: 1, topicTimeoutMs: 0 });
  checkTypes(settings, { stopAtEnd: "boolean", onWaiting: "function" });
  checkTypes(settings, { outOfRange: ["earliest", "latest", "error"] });
  return settings;
}

export interface OptionNames {
  /** Whose options they are, with its article: "a producer". */
  readonly what: string;
  readonly known: readonly string[];
  /** Those of `known` that have no default. */
  readonly required?: readonly string[];
}

/**
 * Throws for a name that means nothing, and for a required one that is missing: from a program
 * without types, an option that was mistyped, or is another client's, would be dropped in silence,
 * and with it what it promises.
 */
export function refuseUnknown(options: unknown, { what, known, required = [] }: OptionNames): void {
  if (typeof options !== "object" || options === null || Array.isArray(options)) {
    const shape = (required.length > 0 ? required : known).join(", ");
    throw invalid(`${what} takes an object, { ${shape} }, not ${shown(options)}`);
  }
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    if (["ssl", "tls", "sasl"].includes(unknown)) {
      throw invalid(`${unknown} is no option of ${what}: Sordini has neither TLS nor SASL yet`);
    }
    const meant = meantOption(unknown, known);
    const hint = meant === undefined ? "" : ` (did you mean ${meant}?)`;
    const all = known.toSorted().join(", ");
    throw invalid(`${unknown} is no option of ${what}${hint}; there are ${all}`);
  }
  const missing = required.find((name) => Reflect.get(options, name) === undefined);
  if (missing !== undefined) throw invalid(`${what} needs the option ${missing}`);
}

const optionTypes = {
  string: { words: "a string", test: (value: unknown) => typeof value === "string" },
  boolean: { words: "true or false", test: (value: unknown) => typeof value === "boolean" },
  function: { words: "a function", test: (value: unknown) => typeof value === "function" },
  signal: {
    words: "an AbortSignal, such as an AbortController's .signal",
    test: (value: unknown) => value === null || "aborted" in Object(value),
  },
  int32: {
    words: "a whole number of 32 bits",
    test: (value: unknown) => typeof value === "number" && value === (value | 0),
  },
} as const;

/**
 * Throws unless each option named in `types` is absent, of its type, or one of its list. The wire
 * would make true of "false", and partition 0 of "first".
 */
export function checkTypes(
  options: object,
  types: Readonly<Record<string, keyof typeof optionTypes | readonly string[]>>,
): void {
  for (const [name, type] of Object.entries(types)) {
    const value: unknown = Reflect.get(options, name);
    if (value === undefined) continue;
    if (typeof value === "string") checkWellFormed(value, name);
    const isList = typeof type !== "string";
    if (isList ? type.includes(value as string) : optionTypes[type].test(value)) continue;
    const allowed = isList ? type.map(shown).join(", ") : optionTypes[type].words;
    throw invalid(`${name} is ${shown(value)}; it may be ${allowed}`);
  }
}

/** Throws unless `names` is an array of strings. */
export function checkNames(names: readonly unknown[], what: string): void {
  checkArray(names, what);
  for (const name of names) {
    if (typeof name !== "string") throw invalid(`${what} are names, not ${shown(name)}`);
    checkWellFormed(name, `one of the ${what}`);
  }
}

/** Throws for a text that UTF-8 cannot say: no broker could read a request that has it. */
export function checkWellFormed(text: string, what: string): void {
  if (!text.isWellFormed()) throw invalid(`${what} is ${shown(text)}, with half of a character`);
}

/** Says what belongs in a topic's definition instead of `given`, such as a bare schema. */
export function notASerde(side: string, given: unknown): string {
  const allowed = "bytes, string, json(), json(schema) or { serialize, deserialize }";
  return `the topic's ${side} is ${shown(given)}; give ${allowed}`;
}

/** A value of any type, for a sentence: "5" and 5 must not look alike. */
export function shown(value: unknown): string {
  if (typeof value === "string") return quoted(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (Array.isArray(value)) return "an array";
  return typeof value === "object" && value !== null ? "an object" : String(value);
}

/** Throws unless each option named in `minimums` is a whole number from its minimum on. */
export function checkNumbers(
  options: Readonly<Record<string, unknown>> | object,
  minimums: Readonly<Record<string, number>>,
): void {
  for (const [name, minimum] of Object.entries(minimums)) {
    const value = (options as Record<string, unknown>)[name];
    if (Number.isSafeInteger(value) && (value as number) >= minimum) continue;
    throw invalid(`${name} is ${shown(value)}; it may be a whole number from ${minimum} on`);
  }
}

/** Throws unless `value` is an array: of a lone name, each letter would be taken for one. */
export function checkArray(value: unknown, what: string): void {
  if (!Array.isArray(value)) throw notSeveral(value, what);
}

/** As `checkArray`, where a Set or a generator will do. */
export function checkIterable(value: unknown, what: string): void {
  const isIterable = typeof value === "object" && value !== null && Symbol.iterator in value;
  if (!isIterable) throw notSeveral(value, what);
}

function notSeveral(value: unknown, what: string): SordiniError {
  const given = typeof value === "string" ? `"${value}"` : `a value of type ${typeof value}`;
  return invalid(`${what} are given as an array, [...], even if there is but one; not as ${given}`);
}

export function invalid(message: string): SordiniError {
  return new SordiniError("INVALID_CONFIG", message);
}
