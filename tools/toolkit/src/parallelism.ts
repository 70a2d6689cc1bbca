import { availableParallelism, totalmem } from "node:os";

interface Machine {
  readonly cores: number;
  readonly memoryBytes: number;
}

/** This covers a thread of the simulator, or a test worker with the servers that it starts. */
const bytesPerWorker = 2 ** 30;
/** The rest is left to the main process and to other programs. */
const usableMemoryFraction = 0.75;

/**
 * Returns how many workers to run: one for each core, plus `extra` if workers often wait. Memory
 * caps the result, which is at least 1. For example, 16 cores with 8 GiB get six workers.
 */
export function workerCount(extra = 0, { cores, memoryBytes }: Machine = thisMachine()): number {
  const workersMax = Math.floor((memoryBytes * usableMemoryFraction) / bytesPerWorker);
  return Math.max(1, Math.min(cores + extra, workersMax));
}

/** `availableParallelism` respects the limits of a container, but `totalmem` does not. */
function thisMachine(): Machine {
  const containerBytes = process.constrainedMemory() || Number.POSITIVE_INFINITY;
  return { cores: availableParallelism(), memoryBytes: Math.min(totalmem(), containerBytes) };
}
