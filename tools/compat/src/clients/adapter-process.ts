// Runs the adapter of an npm client in its own process, so that a check can kill it.
// Usage: `node adapter-process.ts NAME BOOTSTRAP`. stdio-adapter.ts describes the protocol.

import { createInterface } from "node:readline";
import {
  type ClientUnderTest,
  missingOperation,
  NotTestedError,
  UnsupportedError,
} from "../adapter.ts";

/** Loading a library takes most of the start, so the process loads only the one that it runs. */
const loaders: Readonly<Record<string, () => Promise<ClientUnderTest>>> = {
  kafkajs: async () => (await import("./kafkajs.ts")).kafkajs,
  "@platformatic/kafka": async () => (await import("./platformatic.ts")).platformatic,
};

const [, , name = "", bootstrap = ""] = process.argv;
const client = await loaders[name]?.();
if (client === undefined) throw new Error(`Unknown client: ${name}`);
const adapter = await (await client.prepare()).open(bootstrap);
const operations = adapter as unknown as Readonly<
  Record<string, (request: object) => Promise<unknown>>
>;

for await (const line of createInterface({ input: process.stdin })) {
  const { operation, ...request } = JSON.parse(line) as { readonly operation: string };
  process.stdout.write(`${JSON.stringify(await handle(operation, request))}\n`);
}
await adapter.close();

async function handle(operation: string, request: object): Promise<object> {
  try {
    const call = operations[operation];
    if (call === undefined) throw missingOperation(operation);
    return { result: await call(request) };
  } catch (error) {
    if (error instanceof UnsupportedError) return { unsupported: error.message };
    if (error instanceof NotTestedError) return { untested: error.message };
    return { error: messageOf(error) };
  }
}

/** Includes nested errors, because an AggregateError's own message omits the broker's error. */
function messageOf(error: unknown): string {
  const inner = error instanceof AggregateError ? error.errors.map(messageOf) : [];
  return [(error as Error).message, ...inner].join(": ");
}
