// The entry of inspector-thread.ts. Takes pieces of a block, then a question about all of them;
// answers each question, in order.
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { parentPort } from "node:worker_threads";
import {
  type BatchHeader,
  inspectRecords,
  type RecordsQuery,
  producedDecompressedBytesDefault,
} from "@sordini/records";
import { nodeCompression } from "./node-compression.ts";

export type ThreadOrder =
  | { readonly kind: "piece"; readonly bytes: Uint8Array }
  | {
      readonly kind: "question";
      readonly header: BatchHeader;
      readonly question: RecordsQuery;
      /** That it may take unpacked. */
      readonly bytesMax: number;
    };

// The heap of this thread stays small whatever it unpacks, so the engine sees no reason to collect,
// and dead buffers of 64 MiB would pile up to many times of what one batch may take.
setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

let pieces: Uint8Array[] = [];

parentPort?.on("message", (order: ThreadOrder) => {
  if (order.kind === "piece") {
    pieces.push(order.bytes);
    return;
  }
  const block = pieces.length === 1 ? (pieces[0] as Uint8Array) : Buffer.concat(pieces);
  pieces = [];
  const unpack = { compression: nodeCompression, bytesMax: order.bytesMax };
  const answer = inspectRecords({ header: order.header, block }, order.question, unpack);
  parentPort?.postMessage(answer, []);
  if (process.memoryUsage().arrayBuffers > producedDecompressedBytesDefault / 2) collectGarbage();
});
