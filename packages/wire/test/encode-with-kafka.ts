import { execFileSync } from "node:child_process";
import { join } from "node:path";
import * as fc from "fast-check";
import { type Api, apis } from "../src/index.ts";
import type { Fields } from "../src/schema.ts";
import { toJson } from "./as-json.ts";
import { messageOf } from "./message-arbitrary.ts";
import { type Value, versionsOf } from "./other-clients.ts";

export interface Message {
  readonly name: string;
  readonly version: number;
  readonly fields: Value;
}

/** A message and the bytes of its body, in hex. */
export type Written = Message & { readonly bytes: string };

/**
 * Encodes random messages of every API and version with Apache Kafka's own code. `classpath` must
 * contain the jars of kafka-clients and jackson-databind.
 */
export async function encodeWithKafka(classpath: string): Promise<Written[]> {
  const samples = Object.values(apis).flatMap((api: Api) =>
    versionsOf(api).flatMap((version) => [
      randomMessage(`${api.name}Request`, version, api.request),
      randomMessage(`${api.name}Response`, version, api.response),
    ]),
  );
  const messages = await Promise.all(samples);
  const program = join(import.meta.dirname, "WriteMessages.java");
  const input = messages.map((message) => `${JSON.stringify(message)}\n`).join("");
  const output = execFileSync("java", ["-cp", classpath, program], { input, maxBuffer: 1 << 26 });
  const bodies = output.toString().split("\n");
  return messages.map((message, i) => ({ ...message, bytes: bodies[i] ?? "" }));
}

async function randomMessage(name: string, version: number, fields: Fields): Promise<Message> {
  const [message = {}] = await fc.sample(messageOf(fields, version), { numRuns: 1, seed: version });
  return { name, version, fields: toJson(message, fields, version) };
}
