import { onTestFinished } from "vitest";
import { Client, type ClientOptions, type SordiniError } from "../../src/index.ts";

/** Creates a client that is closed when the test ends. */
export function clientFor(options: ClientOptions): Client {
  const client = new Client(options);
  onTestFinished(() => client.close({ timeoutMs: 0 }));
  return client;
}

/** Resolves to the error with which `pending` rejects, or to null. */
export function failureOf(pending: Promise<unknown>): Promise<SordiniError | null> {
  return pending.then(
    () => null,
    (error: SordiniError) => error,
  );
}

/** Appends the value of each record to `values`, until the iteration ends. */
export async function collect(
  records: AsyncIterable<{ readonly value: Uint8Array | null }>,
  values: string[] = [],
): Promise<string[]> {
  for await (const { value } of records) values.push(new TextDecoder().decode(value ?? undefined));
  return values;
}

/** The options of `expect.poll` for something that a real node does. */
export const eventually = { timeout: 20_000 };
