import { setTimeout } from "node:timers/promises";
import { serveCalls, withoutDeadline } from "../src/worker/serve-calls.ts";

const recurse = (depth: number): number => recurse(depth + 1) + 1;

const functions = {
  processId: () => process.pid,
  variable: (name: string) => process.env[name],
  repeat: (count: number) => "x".repeat(count),
  match: (text: string) => /^(a+)+$/.test(text),
  overflowStack: () => recurse(0),
  exhaustHeap(): never {
    for (let list: unknown = null; ;) list = [list, Array.from({ length: 1000 }, Math.random)];
  },
  /** One allocation that is far beyond the heap limit makes V8 abort the process. */
  joinHugeString(): number {
    const text = Array.from({ length: 128 }, () => "x".repeat(1 << 20)).join("");
    return Array.from({ length: 1_000_000 }, (_, index) => [text, index]).length;
  },
  fillBuffers: () => Array.from({ length: 64 }, () => Buffer.alloc(16 << 20, 1)).length,
  exit: () => process.exit(1),
  load: (durationMs: number) => withoutDeadline(() => setTimeout(durationMs, "loaded")),
};

export type ExampleFunctions = typeof functions;

serveCalls(functions);
