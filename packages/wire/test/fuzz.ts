import { isDeepStrictEqual, parseArgs } from "node:util";
import { MalformedError, Prng, randomBelow } from "@sordini/base";
import * as fc from "fast-check";
import {
  type Api,
  apiByKey,
  apis,
  decodeRequest,
  encodeRequest,
  openRequest,
  supportsVersion,
} from "../src/index.ts";
import { messageOf } from "./message-arbitrary.ts";

// `npm run task fuzz -- --runs N --seed S` corrupts requests of every API and version. Each must be
// decoded or rejected with MalformedError, in bounded time and with memory proportional to its
// size.

export interface FuzzReport {
  readonly runs: number;
  readonly read: number;
  readonly refused: number;
  readonly slowestMs: number;
  readonly mostValuesPerByte: number;
}

/** An input takes microseconds. This limit catches loops that the input size does not bound. */
const inputMsMax = 10;
/** Most fields of an entry take at least one byte. The others get default values. */
const valuesPerByteMax = 4;

/** Runs the fuzzer. Throws an error that contains the input if one is mishandled. */
export async function fuzz({ runs, seed }: { runs: number; seed: number }): Promise<FuzzReport> {
  const rng = new Prng(seed);
  const frames = await validFrames(seed);
  const pick = (): Uint8Array => frames[randomBelow(rng, frames.length)] as Uint8Array;
  const report = { runs, read: 0, refused: 0, slowestMs: 0, mostValuesPerByte: 0 };
  for (let run = 0; run < runs; run++) {
    const input = mutated(pick(), pick(), rng);
    const { isRead, ms, values } = attempt(input);
    if (isRead) report.read += 1;
    else report.refused += 1;
    report.slowestMs = Math.max(report.slowestMs, ms);
    report.mostValuesPerByte = Math.max(report.mostValuesPerByte, values / input.length);
    if (ms > inputMsMax) fail(input, `took ${ms} ms`);
    if (values > valuesPerByteMax * input.length) fail(input, `became ${values} values`);
  }
  return report;
}

function fail(input: Uint8Array, what: string, cause?: unknown): never {
  throw new Error(`${what}: ${Buffer.from(input).toString("hex")}`, { cause });
}

/** Returns five valid requests of each API and version, without the size prefix. */
async function validFrames(seed: number): Promise<Uint8Array[]> {
  const frames: Uint8Array[] = [];
  for (const api of Object.values<Api>(apis)) {
    const [first, last] = api.versions;
    for (let apiVersion = first; apiVersion <= last; apiVersion++) {
      const header = { apiVersion, correlationId: 1, clientId: "fuzz" };
      const requests = await fc.sample(messageOf(api.request, apiVersion), { numRuns: 5, seed });
      for (const request of requests) {
        const frame = Buffer.concat(encodeRequest(api, header, request));
        frames.push(Uint8Array.from(frame.subarray(4)));
      }
    }
  }
  return frames;
}

/** Boundary values at which lengths and numbers change their meaning. */
const edges = [0x00, 0x01, 0x7f, 0x80, 0xfe, 0xff];

/** Applies one to four mutations to `frame`. A mutation may splice in bytes of `other`. */
function mutated(frame: Uint8Array, other: Uint8Array, rng: Prng): Uint8Array {
  // The API key and version are rarely mutated, since unknown ones end the decoding early.
  const from = randomBelow(rng, 16) === 0 ? 0 : 4;
  let bytes: Uint8Array = frame.slice();
  for (let left = 1 + randomBelow(rng, 4); left > 0; left--) {
    const at = from + randomBelow(rng, bytes.length - from);
    const edge = edges[randomBelow(rng, edges.length)] as number;
    switch (randomBelow(rng, 6)) {
      case 0:
        bytes[at] = (bytes[at] as number) ^ (1 << randomBelow(rng, 8));
        break;
      case 1:
        bytes[at] = edge;
        break;
      case 2:
        bytes.fill(edge, at, at + 1 + randomBelow(rng, 8));
        break;
      case 3:
        bytes = bytes.slice(0, Math.max(at, 5));
        break;
      case 4:
        bytes = joined(bytes.subarray(0, at), other.subarray(randomBelow(rng, other.length)));
        break;
      default:
        bytes = joined(
          bytes.subarray(0, at),
          bytes.subarray(from + randomBelow(rng, at - from + 1)),
        );
    }
  }
  return bytes;
}

function joined(head: Uint8Array, tail: Uint8Array): Uint8Array {
  return Uint8Array.from(Buffer.concat([head, tail, Buffer.alloc(5)]));
}

interface Attempt {
  readonly isRead: boolean;
  readonly ms: number;
  readonly values: number;
}

function attempt(input: Uint8Array): Attempt {
  const startedAt = performance.now();
  const read = tryDecode(input);
  let ms = performance.now() - startedAt;
  // Measure again, because the process may have been preempted.
  for (let tries = 0; ms > inputMsMax && tries < 10; tries++) {
    const againAt = performance.now();
    tryDecode(input);
    ms = Math.min(ms, performance.now() - againAt);
  }
  if (read === null) return { isRead: false, ms, values: 0 };
  const { api, apiVersion, request } = read;
  const header = { apiVersion, correlationId: 1, clientId: null };
  const written = Buffer.concat(encodeRequest(api, header, request)).subarray(4);
  const again = tryDecode(Uint8Array.from(written))?.request;
  if (!isDeepStrictEqual(again, request)) fail(input, "changed in a round trip");
  return { isRead: true, ms, values: countValues(request) };
}

/** Returns null if the input is malformed or has an unsupported API or version. */
function tryDecode(input: Uint8Array) {
  try {
    const incoming = openRequest(input);
    const { apiKey, apiVersion } = incoming.header;
    const api = apiByKey.get(apiKey);
    if (api === undefined || !supportsVersion(api, apiVersion)) return null;
    return { api, apiVersion, request: decodeRequest(api, incoming) };
  } catch (error) {
    if (error instanceof MalformedError) return null;
    return fail(input, "threw an error other than MalformedError", error);
  }
}

function countValues(value: unknown): number {
  if (value === null || typeof value !== "object" || value instanceof Uint8Array) return 1;
  return Object.values(value).reduce<number>((sum, inner) => sum + countValues(inner), 1);
}

if (import.meta.main && process.argv.includes("--help")) {
  process.stdout.write("Usage: npm run task fuzz -- [--runs 100000] [--seed N]\n");
} else if (import.meta.main) {
  const { values } = parseArgs({
    options: {
      runs: { type: "string", default: "100000" },
      seed: { type: "string", default: String(Math.floor(Math.random() * 2 ** 32)) },
    },
  });
  const seed = Number(values.seed);
  process.stdout.write(`seed ${seed}\n`);
  process.stdout.write(`${JSON.stringify(await fuzz({ runs: Number(values.runs), seed }))}\n`);
}
