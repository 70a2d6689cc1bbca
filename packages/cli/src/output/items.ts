import type { SordiniError } from "@sordini/client";
import type { Context } from "../context.ts";
import { write } from "./byte-sink.ts";

/**
 * Waits for an admin call on several items and prints `line` for each that succeeded, also when
 * others failed. Then it rejects as the call did, which prints a line for each of those.
 */
export async function printDone(
  { stdout }: Pick<Context, "stdout">,
  call: Promise<void>,
  { names, line }: { readonly names: readonly string[]; readonly line: (name: string) => string },
): Promise<void> {
  const print = (done: readonly string[]) =>
    write(stdout, done.map((name) => `${line(name)}\n`).join(""));
  try {
    await call;
  } catch (failure) {
    const { items = [] } = failure as SordiniError;
    await print(items.filter(({ error }) => error === null).map(({ name }) => name));
    throw failure;
  }
  await print(names);
}

/** For results that each have an `error`: ends the command with all of them, if there are any. */
export function throwFailed(results: readonly { readonly error: Error | null }[]): void {
  const errors = results.flatMap(({ error }) => error ?? []);
  if (errors.length > 0) throw new AggregateError(errors);
}
