import { Session } from "node:inspector/promises";

/** A function or a block, with how often it ran. The positions count characters of its file. */
export interface Block {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly count: number;
}

/** The blocks by file URL. V8 omits a block that ran as often as the one around it. */
export type BlockCounts = Readonly<Record<string, readonly Block[]>>;

/**
 * Makes V8 count the blocks of the modules that this thread loads from now on. Returns a function
 * that takes the counts since its previous call, for the files whose URL matches `files`. Type
 * stripping preserves positions, so they also apply to the TypeScript source.
 */
export async function startBlockCoverage(files: RegExp): Promise<() => Promise<BlockCounts>> {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
  return async () => {
    const { result } = await session.post("Profiler.takePreciseCoverage");
    const scripts = result.filter(({ url }) => url.startsWith("file:") && files.test(url));
    return Object.fromEntries(
      scripts.map(({ url, functions }) => [url, functions.flatMap(({ ranges }) => ranges)]),
    );
  };
}
