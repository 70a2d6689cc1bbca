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
  speaks,
} from "../src/index.ts";
import { messageOf } from "./message-arbitrary.ts";

// `npm run fuzz -- --runs N --seed S`: requests of every API and version, damaged in the ways in
// which strangers and bugs damage them. Each is read or refused: by MalformedError, in time, and
// without making more of it than its bytes can hold.

export interface FuzzReport {
  readonly runs: number;
  readonly read: number;
  readonly refused: number;
  readonly slowestMs: number;
  readonly mostValuesPerByte: number;
}

/** An input takes microseconds; this is for loops that the length of an input does not bound. */
const inputMsMax = 10;
/** An entry has a byte or more for most of its fields; the others have defaults. */
const valuesPerByteMax = 4;

/** Throws when an input is not handled as it should; the message has the input. */
export function fuzz({ runs, seed }: { readonly runs: number; readonly seed: number }): FuzzReport {
  const rng = new Prng(seed);
  const frames = wholeFrames(seed);
  const pick = (): Uint8Array => frames[randomBelow(rng, frames.length)] as Uint8Array;
  const report = { runs, read: 0, refused: 0, slowestMs: 0, mostValuesPerByte: 0 };
  for (let run = 0; run < runs; run++) {
    const input = damaged(pick(), pick(), rng);
    const { isRead, ms, values } = attempt(input);
    if (isRead) report.read += 1;
    else report.refused += 1;
    report.slowestMs = Math.max(report.slowestMs, ms);
    report.mostValuesPerByte = Math.max(report.mostValuesPerByte, values / input.length);
    if (ms > inputMsMax) refuse(input, `took ${ms} ms`);
    if (values > valuesPerByteMax * input.length) refuse(input, `became ${values} values`);
  }
  return report;
}

function refuse(input: Uint8Array, what: string, cause?: unknown): never {
  throw new Error(`${what}: ${Buffer.from(input).toString("hex")}`, { cause });
}

/** Five requests of each API in each version, without their sizes. */
function wholeFrames(seed: number): readonly Uint8Array[] {
  return Object.values(apis).flatMap((api: Api) => {
    const [first, last] = api.versions;
    return Array.from({ length: last - first + 1 }, (_, i) => first + i).flatMap((apiVersion) => {
      const header = { apiVersion, correlationId: 1, clientId: "fuzz" };
      const requests = fc.sample(messageOf(api.request, apiVersion), { numRuns: 5, seed });
      return requests.map((request) => {
        const frame = Buffer.concat(encodeRequest(api, header, request));
        return Uint8Array.from(frame.subarray(4));
      });
    });
  });
}

/** Bytes at which lengths and numbers change their meaning. */
const edges = [0x00, 0x01, 0x7f, 0x80, 0xfe, 0xff];

/** `frame` after one to four accidents; `other` is a frame that some of it may be replaced with. */
function damaged(frame: Uint8Array, other: Uint8Array, rng: Prng): Uint8Array {
  // Key and version mostly stay, as little is read of a request with unknown ones.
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
  const read = readOrRefuse(input);
  let ms = performance.now() - startedAt;
  // Another process may have had the processor in between.
  for (let tries = 0; ms > inputMsMax && tries < 10; tries++) {
    const againAt = performance.now();
    readOrRefuse(input);
    ms = Math.min(ms, performance.now() - againAt);
  }
  if (read === null) return { isRead: false, ms, values: 0 };
  const { api, apiVersion, request } = read;
  const header = { apiVersion, correlationId: 1, clientId: null };
  const written = Buffer.concat(encodeRequest(api, header, request)).subarray(4);
  const again = readOrRefuse(Uint8Array.from(written))?.request;
  if (!isDeepStrictEqual(again, request)) refuse(input, "is read differently when written again");
  return { isRead: true, ms, values: countValues(request) };
}

/** Null for what is malformed, or of an API or version that nobody would read. */
function readOrRefuse(input: Uint8Array) {
  try {
    const incoming = openRequest(input);
    const { apiKey, apiVersion } = incoming.header;
    const api = apiByKey.get(apiKey);
    if (api === undefined || !speaks(api, apiVersion)) return null;
    return { api, apiVersion, request: decodeRequest(api, incoming) };
  } catch (error) {
    if (error instanceof MalformedError) return null;
    return refuse(input, "is neither read nor malformed", error);
  }
}

function countValues(value: unknown): number {
  if (value === null || typeof value !== "object" || value instanceof Uint8Array) return 1;
  return Object.values(value).reduce<number>((sum, inner) => sum + countValues(inner), 1);
}

if (import.meta.main && process.argv.includes("--help")) {
  process.stdout.write("Usage: npm run fuzz -- [--runs 100000] [--seed N]\n");
} else if (import.meta.main) {
  const { values } = parseArgs({
    options: {
      runs: { type: "string", default: "100000" },
      seed: { type: "string", default: String(Math.floor(Math.random() * 2 ** 32)) },
    },
  });
  const seed = Number(values.seed);
  process.stdout.write(`seed ${seed}\n`);
  process.stdout.write(`${JSON.stringify(fuzz({ runs: Number(values.runs), seed }))}\n`);
}
