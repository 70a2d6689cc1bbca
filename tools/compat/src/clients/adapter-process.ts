// A client from npm in a process of its own, which can die: `node answering.ts NAME BOOTSTRAP`. It
// answers lines of JSON, as the adapters in other languages do.

import { createInterface } from "node:readline";
import { type ClientUnderTest, UnsupportedError } from "../adapter.ts";
import { kafkajs } from "./kafkajs.ts";
import { platformatic } from "./platformatic.ts";

const [, , name, bootstrap = ""] = process.argv;
const client = [kafkajs, platformatic].find((each: ClientUnderTest) => each.name === name);
if (client === undefined) throw new Error(`there is no client ${name}`);
const adapter = await (await client.prepare()).open(bootstrap);
const verbs = adapter as unknown as Readonly<Record<string, (asked: object) => Promise<unknown>>>;

for await (const line of createInterface({ input: process.stdin })) {
  const { do: verb, ...asked } = JSON.parse(line) as { readonly do: string };
  process.stdout.write(`${JSON.stringify(await answerTo(verb, asked))}\n`);
}
await adapter.close();

async function answerTo(verb: string, asked: object): Promise<object> {
  const call = verbs[verb];
  if (call === undefined) return { unsupported: "there is no call for it" };
  try {
    return { answer: await call(asked) };
  } catch (error) {
    const message = messageOf(error);
    return error instanceof UnsupportedError ? { unsupported: message } : { error: message };
  }
}

/** What the broker said may stand only in the errors that this one gathers. */
function messageOf(error: unknown): string {
  const inner = error instanceof AggregateError ? error.errors.map(messageOf) : [];
  return [(error as Error).message, ...inner].join(": ");
}
