import {
  errorCode,
  errorName,
  type ErrorName,
  failure,
  type Failure,
  hasTooManyJsonValues,
  isFailure,
} from "@sordini/base";
import {
  type CommandReply,
  type ForwardedCommand,
  parseForwardedCommand,
  type PlanBalanceReply,
  type QuorumVoters,
} from "@sordini/metadata";
import { forwardedBytesMax, forwardedValuesMax } from "../limits.ts";

// The JSON encoding of the commands and replies of the Forward call. It is the same for every
// command, so a new command needs no code here.

export type ForwardedReply = CommandReply | QuorumVoters | PlanBalanceReply;

/**
 * Returns INVALID_REQUEST if the command's text alone is more than a controller accepts. A command
 * can repeat a name that its request sent once, so its JSON could otherwise take gigabytes.
 */
export function encodeCommand(command: ForwardedCommand): Uint8Array | Failure {
  if (textLengthOf(command) > forwardedBytesMax) {
    return failure("INVALID_REQUEST", "The command is too large; send several requests");
  }
  return Buffer.from(JSON.stringify(command));
}

/** Returns INVALID_REQUEST unless the bytes are a valid command. Never throws. */
export function decodeCommand(bytes: Uint8Array): ForwardedCommand | Failure {
  const text = new TextDecoder().decode(bytes);
  // Parsing millions of tiny values would stall the controller, so they are counted first.
  if (hasTooManyJsonValues(text, forwardedValuesMax)) {
    return failure("INVALID_REQUEST", "The command has too many entries; send several requests");
  }
  const value = parseJson(text);
  if (value === undefined) return failure("INVALID_REQUEST", "The command is not valid JSON");
  return parseForwardedCommand(value);
}

/** Applies the limits and the validation of Forward to a command that is not forwarded. */
export function checkCommand(command: ForwardedCommand): Failure | null {
  const bytes = encodeCommand(command);
  const decoded = isFailure<Uint8Array>(bytes) ? bytes : decodeCommand(bytes);
  return isFailure(decoded) ? decoded : null;
}

/** Errors travel as Kafka's codes, because the broker may be too old to know an error's name. */
export function encodeReply(reply: ForwardedReply): Uint8Array {
  const withCodes = (key: string, value: unknown) =>
    key === "error" ? errorCode(value as ErrorName) : value;
  return Buffer.from(JSON.stringify(reply, withCodes));
}

/** Returns null if the bytes are not a reply to the command. */
export function decodeReply(bytes: Uint8Array, { kind }: ForwardedCommand): ForwardedReply | null {
  const reply = parseJson(new TextDecoder().decode(bytes), (key, value) =>
    key === "error" ? errorName(value as number) : value,
  );
  if (typeof reply !== "object" || reply === null) return null;
  const isQuorumChange = kind === "addVoter" || kind === "removeVoter";
  const matches = isQuorumChange ? "voters" in reply : "kind" in reply && reply.kind === kind;
  return matches ? (reply as ForwardedReply) : null;
}

/** Returns the total length of the strings in a value. */
function textLengthOf(value: unknown): number {
  if (typeof value === "string") return value.length;
  if (typeof value !== "object" || value === null) return 0;
  return Object.values(value).reduce<number>((sum, each) => sum + textLengthOf(each), 0);
}

/** Returns undefined if the text is not JSON. */
function parseJson(text: string, reviver?: (key: string, value: unknown) => unknown): unknown {
  try {
    return JSON.parse(text, reviver);
  } catch {
    return undefined;
  }
}
