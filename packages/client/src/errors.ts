import { type ErrorName, errorName, isRetriable } from "@sordini/base";

/** Kafka's error names, and what only a client can run into. */
export type ErrorCode = ErrorName | OwnCode;

/**
 * CLIENT_FAULT: a bug, or a collaborator that threw where it must not. PROCESSING_TIMED_OUT: a
 * member of a group took longer than `maxProcessingMs` for one record.
 */
type OwnCode = "CLIENT_CLOSED" | "CLIENT_FAULT" | "PROCESSING_TIMED_OUT";

export interface ErrorFacts {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  readonly cause?: unknown;
  readonly items?: readonly ItemResult[] | undefined;
}

/** What became of one item of an admin call. */
export interface ItemResult {
  /** A topic or group by its name, a partition as `orders-0`, a resource as `broker 1`. */
  readonly name: string;
  /** Null: it was done. */
  readonly error: SordiniError | null;
  /** What the call would have resolved to for this item, if anything. */
  readonly value?: unknown;
}

/** The root of all errors of the SDK. Branch on `code`, or on `retriable`. */
export class SordiniError extends Error {
  override readonly name: string = "SordiniError";
  readonly code: ErrorCode;
  /** The same call may succeed later. What could be retried was, until its deadline. */
  readonly retriable: boolean;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  /** Of an admin call whose items succeed or fail one by one: the result of each, in order. */
  readonly items: readonly ItemResult[] | undefined;

  constructor(code: ErrorCode, message: string, facts: ErrorFacts = {}) {
    super(message, facts.cause === undefined ? {} : { cause: facts.cause });
    this.code = code;
    this.retriable = !isOwnCode(code) && isRetriable(code);
    this.topic = facts.topic;
    this.partition = facts.partition;
    this.items = facts.items;
  }

  /** For JSON logs, which would otherwise lack the message. */
  toJSON(): object {
    const { name, code, message, retriable, topic, partition, items } = this;
    return { name, code, message, retriable, topic, partition, items };
  }
}

function isOwnCode(code: ErrorCode): code is OwnCode {
  return code === "CLIENT_CLOSED" || code === "CLIENT_FAULT" || code === "PROCESSING_TIMED_OUT";
}

/** No answer came in time. Whether the request took effect is not known. */
export class TimeoutError extends SordiniError {
  override readonly name = "TimeoutError";

  constructor(message: string, facts: ErrorFacts = {}) {
    super("REQUEST_TIMED_OUT", message, facts);
  }
}

/** No broker could be reached, or a connection was lost. */
export class ConnectionError extends SordiniError {
  override readonly name = "ConnectionError";

  constructor(message: string, facts: ErrorFacts = {}) {
    super("NETWORK_EXCEPTION", message, facts);
  }
}

/** A key or value does not follow its topic's definition. */
export class SerializationError extends SordiniError {
  override readonly name = "SerializationError";

  constructor(message: string, facts: ErrorFacts = {}) {
    super("INVALID_RECORD", message, facts);
  }
}

/** There is no such topic, as far as that broker knows. */
export function isUnknownTopic({ code }: SordiniError): boolean {
  return code === "UNKNOWN_TOPIC_OR_PARTITION" || code === "UNKNOWN_TOPIC_ID";
}

/** The error that a broker's answer stands for. */
export function errorOf(errorCode: number, message: string, facts: ErrorFacts = {}): SordiniError {
  const code = errorName(errorCode);
  const said = message === "" ? code : message;
  // Requests name topics by id, people by name.
  const isNameless = code === "UNKNOWN_TOPIC_ID" && facts.topic !== undefined;
  const text = isNameless ? `topic "${facts.topic}" is gone, or not there yet: ${said}` : said;
  if (code === "REQUEST_TIMED_OUT") return new TimeoutError(text, facts);
  return new SordiniError(code, text, facts);
}
