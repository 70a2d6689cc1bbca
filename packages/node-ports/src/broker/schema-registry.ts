import { getHeapStatistics } from "node:v8";
import type { OpenSchemaRegistry } from "@sordini/broker";
import { nodeCompression } from "@sordini/compression";
import { memoryLimitBytes } from "../process/memory-limit.ts";

/** Loads the schema registry and its checker when a broker gets its first request for them. */
export const openSchemaRegistry: OpenSchemaRegistry = async (ports) => {
  const [{ createSchemaRegistry }, { WorkerSchemaChecker }] = await Promise.all([
    import("@sordini/broker/schemas"),
    import("@sordini/schemas"),
  ]);
  // The checker's thread ends by itself when it is idle, and does not keep the process alive.
  const checker = new WorkerSchemaChecker();
  // A registry that outgrew the heap would crash each broker in turn, as it became the leader.
  const heapBytes = Math.min(getHeapStatistics().heap_size_limit, memoryLimitBytes());
  const memoryBytesMax = Math.floor(heapBytes / 4);
  return createSchemaRegistry({ ...ports, checker, compression: nodeCompression, memoryBytesMax });
};
