// The entry point of InspectorThread's worker. It receives a batch's records in pieces and then a
// query, and responds to the queries in order.
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { parentPort } from "node:worker_threads";
import {
  type BatchHeader,
  inspectRecords,
  type RecordsQuery,
  type RecordsQueryResult,
  producedDecompressedBytesDefault,
} from "@sordini/records";
import { nodeCompression } from "./node-compression.ts";

export type WorkerMessage =
  | { readonly kind: "piece"; readonly bytes: Uint8Array }
  | {
      readonly kind: "query";
      readonly header: BatchHeader;
      readonly query: RecordsQuery;
      /** The limit on the decompressed size. */
      readonly bytesMax: number;
    };

// Buffers live outside the heap, which stays small, so V8 would rarely collect garbage here.
// Without explicit collections, dead 64 MiB buffers would pile up far beyond the limit for one
// batch.
setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

let pieces: Uint8Array[] = [];

parentPort?.on("message", (message: WorkerMessage) => {
  if (message.kind === "piece") {
    pieces.push(message.bytes);
    return;
  }
  const block = pieces.length === 1 ? (pieces[0] as Uint8Array) : Buffer.concat(pieces);
  pieces = [];
  const { header, query, bytesMax } = message;
  const decompression = { compression: nodeCompression, bytesMax };
  const result = inspectRecords({ header, block }, query, decompression);
  const respond = () => parentPort?.postMessage(result, transferablesOf(result));
  if (externalBytes() <= producedDecompressedBytesDefault / 2) {
    respond();
    return;
  }
  // Node frees the buffers of native libraries in the event-loop tick after their collection. The
  // response waits for that, because the next batch could otherwise arrive first.
  setImmediate(() => {
    collectGarbage();
    setImmediate(respond);
  });
});

/** The keys of a batch can take hundreds of megabytes, which the event loop must not copy. */
function transferablesOf(result: RecordsQueryResult<RecordsQuery>): ArrayBuffer[] {
  if (!("hashes" in result)) return [];
  const { hashes, offsetDeltas, kinds } = result;
  return [hashes, offsetDeltas, kinds].map(({ buffer }) => buffer as ArrayBuffer);
}

/** Unlike `process.memoryUsage()`, this makes no system call. It includes native buffers. */
function externalBytes(): number {
  return getHeapStatistics().external_memory;
}
