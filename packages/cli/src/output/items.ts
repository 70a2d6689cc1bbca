import type { SordiniError } from "@sordini/client";
import type { Context } from "../context.ts";
import { write } from "./byte-sink.ts";

/**
 * Waits for an admin call on several items and prints those that succeeded, also when others
 * failed. Then it rejects as the call did, which prints a line for each of those.
 */
export async function printEach<T>(
  call: Promise<readonly T[]>,
  print: (values: readonly T[]) => Promise<void>,
): Promise<void> {
  const values = await call.catch(async (failure: unknown) => {
    const { items = [] } = failure as SordiniError;
    const done = items.filter(({ error }) => error === null);
    if (done.length > 0) await print(done.map(({ name, value = name }) => value as T));
    throw failure;
  });
  await print(values);
}

/** As `printEach`, for a call that resolves to nothing: a line for each name. */
export function printDone(
  { stdout }: Pick<Context, "stdout">,
  call: Promise<void>,
  { names, line }: { readonly names: readonly string[]; readonly line: (name: string) => string },
): Promise<void> {
  const named = call.then(() => names);
  return printEach(named, (done) => write(stdout, done.map((name) => `${line(name)}\n`).join("")));
}

/** For results that each have an `error`: ends the command with all of them, if there are any. */
export function throwFailed(results: readonly { readonly error: Error | null }[]): void {
  const errors = results.flatMap(({ error }) => error ?? []);
  if (errors.length > 0) throw new AggregateError(errors);
}
