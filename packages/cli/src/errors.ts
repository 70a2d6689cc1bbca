import { CommanderError } from "commander";
import type { SordiniError } from "@sordini/client";

// Exit codes: 0 done, 1 an error, 2 a command line that makes no sense. A user's mistake gets one
// line that says what would be right; a stack trace is for our mistakes, and shown with --debug.

export const exitCodes = { ok: 0, error: 1, usage: 2 } as const;

/** Something a person can put right. The message names what was wrong and what would be right. */
export class UserError extends Error {
  override readonly name = "UserError";
}

/** Ends the command at once with `code`, and with nothing more to say. */
export class Exit extends Error {
  override readonly name = "Exit";
  readonly code: number;

  constructor(code: number) {
    super(`exit ${code}`);
    this.code = code;
  }
}

export interface Explanation {
  readonly exitCode: number;
  /** What to print on stderr, without a line's end; null when everything was said. */
  readonly text: string | null;
}

/** What an error means to the person who typed the command. */
export function explain(error: unknown, { debug }: { readonly debug: boolean }): Explanation {
  if (error instanceof Exit) return { exitCode: error.code, text: null };
  if (error instanceof CommanderError) {
    // Commander has printed its message, or the help that was asked for.
    return { exitCode: error.exitCode === 0 ? exitCodes.ok : exitCodes.usage, text: null };
  }
  const lines = partsOf(error).map(
    (part) => `sordini: ${oneLine(placeOf(part) + messageOf(part))}`,
  );
  const text = [...new Set(lines)].join("\n");
  const stack = debug && error instanceof Error ? `\n${error.stack ?? ""}` : "";
  return { exitCode: exitCodes.error, text: text + stack };
}

/** Whether the same command may succeed later. */
export function mayPass(error: unknown): boolean {
  return partsOf(error).every(
    (part) => part instanceof Error && isSdkError(part) && part.retriable,
  );
}

/** Each item that failed gets a line of its own. */
function partsOf(error: unknown): readonly unknown[] {
  if (error instanceof AggregateError) return error.errors;
  const items = error instanceof Error && isSdkError(error) ? error.items : undefined;
  return items?.flatMap((item) => item.error ?? []) ?? [error];
}

/** Brokers do not always name the partition of which they speak. */
function placeOf(error: unknown): string {
  if (!(error instanceof Error && isSdkError(error))) return "";
  const { topic, partition, message } = error;
  if (topic === undefined || partition === undefined) return "";
  const isNamed = message.includes(`"${topic}"`) || message.includes(`${topic}-${partition}`);
  return isNamed ? "" : `${topic}-${partition}: `;
}

/** The sentence for a person, without the command's name in front. */
export function messageOf(error: unknown): string {
  if (error instanceof UserError) return error.message;
  if (!(error instanceof Error)) return `unexpected: ${String(error)}`;
  if (isSdkError(error)) return withHint(error);
  if (isSystemError(error)) return systemReason(error);
  return `unexpected: ${error.message} (a bug; --debug shows where)`;
}

/** By shape, not by class: the SDK's classes would have to be loaded to compare with them. */
function isSdkError(error: Error): error is SordiniError {
  return "code" in error && "retriable" in error;
}

function isSystemError(error: Error): error is NodeJS.ErrnoException {
  return "syscall" in error;
}

/** "/tmp/x: not a directory" of Node's "ENOTDIR: not a directory, scandir '/tmp/x'" */
function systemReason({ path, message }: NodeJS.ErrnoException): string {
  const reason = /^[A-Z]+: ([^,]+), /.exec(message)?.[1];
  return path === undefined || reason === undefined ? message : `${path}: ${reason}`;
}

function withHint({ code, message }: { readonly code: string; readonly message: string }): string {
  // Where the cluster answers, its address was right.
  const hint = message.includes("the cluster answers at") ? undefined : hints.get(code);
  return hint === undefined ? message : `${message} (${hint})`;
}

const hints: ReadonlyMap<string, string> = new Map([
  ["UNKNOWN_TOPIC_OR_PARTITION", "`sordini topic list` shows what there is"],
  ["TOPIC_ALREADY_EXISTS", "`sordini topic describe` shows it"],
  ["INVALID_REPLICATION_FACTOR", "`sordini cluster info` shows the brokers"],
  ["NETWORK_EXCEPTION", "set -b HOST:PORT or SORDINI_BOOTSTRAP; `sordini dev` starts a cluster"],
  ["OFFSET_OUT_OF_RANGE", "`sordini offsets TOPIC` shows what there is"],
  ["GROUP_ID_NOT_FOUND", "`sordini group list` shows what there is"],
  ["NON_EMPTY_GROUP", "`sordini group describe GROUP` shows them"],
  ["NOT_ENOUGH_REPLICAS", "`sordini topic describe TOPIC` shows who is in sync"],
]);

/** Messages of libraries may hold line breaks; a terminal's escape codes have no business there. */
export function oneLine(text: string): string {
  return text.replaceAll(/[\p{Cc}\s]+/gu, " ").trim();
}
