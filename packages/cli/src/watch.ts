import { setTimeout } from "node:timers/promises";
import { type Command, Option } from "commander";
import { duration } from "./arguments.ts";
import type { Context } from "./context.ts";
import { explain, mayPass } from "./errors.ts";
import { write } from "./output/byte-sink.ts";
import { interruptible } from "./signals.ts";

export interface WatchOptions {
  readonly watch?: boolean;
  /** Milliseconds. */
  readonly interval?: number;
  readonly output?: string;
}

/** `--watch`, for commands that show something that changes; `withAdmin` carries it out. */
export function withWatch(command: Command): Command {
  const interval = new Option("--interval <time>", "between two looks of --watch (default: 2s)");
  return command
    .option("-w, --watch", "show it again and again, until Ctrl-C")
    .addOption(interval.argParser(duration).implies({ watch: true }));
}

const clearScreen = "\x1b[H\x1b[J";

/**
 * Calls `show` until a signal comes. Tables stand under their time, and replace each other on a
 * terminal. After the first look, an error that may pass is shown and the watch goes on: people
 * watch because a cluster is in trouble.
 */
export function watch(
  context: Context,
  { interval = 2_000, output }: WatchOptions,
  show: () => Promise<void>,
): Promise<void> {
  const { stdout, stderr, now } = context;
  return interruptible(context, async (stop) => {
    for (let isFirst = true; ; isFirst = false) {
      if (output === "table") {
        const before = stdout.isTTY === true ? clearScreen : isFirst ? "" : "\n";
        await write(stdout, `${before}${new Date(now()).toISOString()}\n`);
      }
      try {
        await unlessStopped(stop, show);
      } catch (error) {
        if (isFirst || !mayPass(error)) throw error;
        stderr.write(`${explain(error, { debug: false }).text}\n`);
      }
      await unlessStopped(stop, () => setTimeout(interval, undefined, { signal: stop }));
    }
  });
}

/** Rejects with the signal's reason as soon as it is aborted. */
async function unlessStopped(stop: AbortSignal, work: () => Promise<void>): Promise<void> {
  stop.throwIfAborted();
  const stopped = Promise.withResolvers<never>();
  const onStop = (): void => stopped.reject(stop.reason);
  stop.addEventListener("abort", onStop);
  try {
    await Promise.race([stopped.promise, work()]);
  } finally {
    stop.removeEventListener("abort", onStop);
  }
}
