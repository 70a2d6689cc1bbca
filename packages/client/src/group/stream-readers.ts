import { pipeline } from "node:stream";

// A stream uses the same iteration protocol as a `for await` loop, so only the caller of
// `Symbol.asyncIterator` tells them apart.

type Frame = NodeJS.CallSite;

/** Enough for a chain of fifteen generators, each of which takes two frames. */
const framesMax = 32;
const streamModules = /^node:internal\/(web)?streams\//;

/**
 * Returns whether one of Node's streams has called `method`, directly or through generators whose
 * items it reads. A loop that merely runs in a callback of a stream does not count.
 */
export function isCalledByStream(method: () => unknown): boolean {
  const [reader, caller] = withoutGenerators(callersOf(method));
  if (!streamModules.test(reader?.getFileName() ?? "")) return false;
  // A generator that is the last stage of a pipeline has no sink to pass unfinished records to.
  return caller === undefined || positionOf(caller) !== lastStagePosition();
}

function withoutGenerators(frames: readonly Frame[]): readonly Frame[] {
  const [, resumer] = frames;
  // The built-in `next` has no file, and is directly below the generator that it resumes.
  const isGenerator = resumer?.getFunctionName() === "next" && !resumer.getFileName();
  return isGenerator ? withoutGenerators(frames.slice(2)) : frames;
}

/** Finds where this version of Node starts to read a pipeline's last stage, by running one. */
function lastStagePosition(): string | undefined {
  let caller: Frame | undefined;
  const stage = {
    [Symbol.asyncIterator]: function iterate() {
      [, caller] = callersOf(iterate);
      return { next: async () => ({ done: true, value: undefined }) as const };
    },
  };
  const ignoreEnd = (): void => {};
  pipeline([], () => stage, ignoreEnd);
  return caller && positionOf(caller);
}

function positionOf(frame: Frame): string {
  return `${frame.getFileName()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`;
}

/**
 * Returns the synchronous callers of `method`, whatever limit and format the application has set
 * for stack traces. The list is empty if `Error` is frozen.
 */
function callersOf(method: () => unknown): readonly Frame[] {
  const limit = Error.stackTraceLimit;
  const format: unknown = Reflect.get(Error, "prepareStackTrace");
  try {
    Reflect.set(Error, "stackTraceLimit", framesMax);
    Reflect.set(Error, "prepareStackTrace", (_: Error, frames: Frame[]) => frames);
    const trace: { stack?: readonly Frame[] | string } = {};
    Error.captureStackTrace(trace, method);
    const { stack } = trace;
    return typeof stack === "object" ? stack.filter((frame) => !frame.isAsync()) : [];
  } finally {
    Reflect.set(Error, "stackTraceLimit", limit);
    Reflect.set(Error, "prepareStackTrace", format);
  }
}
