// The recording has what Kafka Streams emitted for the first seeds and for the examples of the
// differences, so that `npm test` needs no Java. It is JSON, compressed with Brotli.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync } from "node:zlib";
import type { Case, Runner, Trace } from "./cases.ts";

/** The recording has the cases of the seeds from 1 to this number. */
export const recordedCases = 200;

const path = join(import.meta.dirname, "../../testdata/streams.json.br");

/** Wraps a runner. `save` replaces the recording with all traces that `run` has returned. */
export function startRecording(kafka: Runner): { readonly run: Runner; save(): void } {
  const traces = new Map<string, Trace>();
  return {
    async run(testCase) {
      const trace = await kafka(testCase);
      traces.set(digestOf(testCase), trace);
      return trace;
    },
    save() {
      const sorted = [...traces].sort(([a], [b]) => (a < b ? -1 : 1));
      writeFileSync(path, brotliCompressSync(JSON.stringify(sorted)));
    },
  };
}

/** Returns a runner that replays the recording, and rejects for a case that is not in it. */
export function replayRecording(): Runner {
  const json = brotliDecompressSync(readFileSync(path)).toString();
  const traces = new Map(JSON.parse(json) as [string, Trace][]);
  return async (testCase) => {
    const trace = traces.get(digestOf(testCase));
    if (trace !== undefined) return trace;
    throw new Error(
      "This case is not recorded, so an operator or the generator has changed. " +
        "Run npm run task compat:streams -- --record, which prints any mismatch.",
    );
  };
}

function digestOf(testCase: Case): string {
  return createHash("sha256").update(JSON.stringify(testCase)).digest("base64url").slice(0, 12);
}
