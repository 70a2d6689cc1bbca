import { execFileSync } from "node:child_process";
import { closeSync, constants, existsSync, mkdtempSync, openSync, readSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { supports } from "@sordini/platform";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { LineOutput, type LineOutputOptions } from "../../src/process/line-output.ts";

let directory: string;
const opened: number[] = [];
const outputs: LineOutput[] = [];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-lines-"));
});
afterEach(() => {
  for (const output of outputs.splice(0)) output.close();
  for (const descriptor of opened.splice(0)) closeSync(descriptor);
  rmSync(directory, { recursive: true });
});

function open(path: string, flags: number): number {
  const descriptor = openSync(path, flags);
  opened.push(descriptor);
  return descriptor;
}

function outputTo(options: LineOutputOptions): LineOutput {
  const output = new LineOutput(options);
  outputs.push(output);
  return output;
}

/** Creates a pipe and returns its non-blocking read end and blocking write end. */
function pipe(): [number, number] {
  const path = join(directory, "pipe");
  execFileSync("mkfifo", [path]);
  const reader = open(path, constants.O_RDONLY | constants.O_NONBLOCK);
  return [reader, open(path, constants.O_WRONLY)];
}

function readAll(reader: number): string {
  const chunk = Buffer.alloc(1 << 16);
  let text = "";
  for (;;) {
    try {
      const count = readSync(reader, chunk);
      if (count === 0) return text;
      text += chunk.toString("utf8", 0, count);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EAGAIN") return text;
      throw error;
    }
  }
}

const line = (index: number): string => `${`line ${index} `.padEnd(1_000, "x")}\n`;

test.runIf(supports.nonBlockingIo)(
  "a stalled reader does not block writes, and dropped lines are counted",
  async () => {
    const [reader, descriptor] = pipe();
    const output = outputTo({ descriptor, waitingBytesMax: 100_000 });
    const losses: number[] = [];
    output.onLinesDropped((count) => losses.push(count));
    for (let index = 0; index < 2_000; index++) output.write(line(index));
    expect(losses).toEqual([]);
    let text = "";
    while (losses.length === 0) {
      text += readAll(reader);
      await setTimeout(5);
    }
    text += readAll(reader);
    const kept = text.length / 1_001;
    expect(kept).toBeGreaterThan(100);
    expect(text).toBe(Array.from({ length: kept }, (_, index) => line(index)).join(""));
    expect(losses).toEqual([2_000 - kept]);
    output.write("again\n");
    expect(readAll(reader)).toBe("again\n");
  },
);

test.runIf(supports.nonBlockingIo)(
  "flushBeforeExit waits for the reader only briefly",
  async () => {
    const [reader, descriptor] = pipe();
    const output = outputTo({ descriptor });
    for (let index = 0; index < 100; index++) output.write(line(index));
    const startMs = performance.now();
    output.flushBeforeExit();
    expect(performance.now() - startMs).toBeLessThan(2_000);
    const first = readAll(reader);
    output.flushBeforeExit();
    // The capacity of a pipe depends on the system, so more lines may still be waiting.
    const second = readAll(reader);
    expect(second).not.toBe("");
    const all = Array.from({ length: 100 }, (_, index) => line(index)).join("");
    expect(first + second).toBe(all.slice(0, first.length + second.length));
  },
);

test.runIf(supports.nonBlockingIo)("a closed pipe and a closed descriptor do not throw", () => {
  const [reader, descriptor] = pipe();
  const left = outputTo({ descriptor });
  closeSync(opened.splice(opened.indexOf(reader), 1)[0] as number);
  for (let index = 0; index < 2_000; index++) left.write(line(index));
  left.flushBeforeExit();
  const closed = openSync(join(directory, "file"), "w");
  closeSync(closed);
  outputTo({ descriptor: closed }).write("x\n");
});

test.runIf(supports.nonBlockingIo)(
  "no retry is left to write to a descriptor number that may be reused",
  () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const full = outputTo({ descriptor: pipe()[1] });
    for (let index = 0; index < 2_000; index++) full.write(line(index));
    expect(vi.getTimerCount()).toBe(1);
    full.close();
    expect(vi.getTimerCount()).toBe(0);

    const descriptor = openSync(join(directory, "file"), "w");
    const output = outputTo({ descriptor });
    closeSync(descriptor);
    output.write("x\n");
    expect(vi.getTimerCount()).toBe(0);
  },
);

test.runIf(existsSync("/dev/full"))("a full disk does not throw", () => {
  const full = outputTo({ descriptor: open("/dev/full", constants.O_WRONLY) });
  for (let index = 0; index < 2_000; index++) full.write(line(index));
  full.flushBeforeExit();
});

test.runIf(supports.nonBlockingIo)("a line that is larger than the pipe arrives once", async () => {
  const [reader, descriptor] = pipe();
  const output = outputTo({ descriptor });
  const lines = [`${Array.from({ length: 30_000 }, (_, index) => index).join(" ")}\n`, line(0)];
  for (const each of lines) output.write(each);
  let text = "";
  await expect.poll(() => (text += readAll(reader))).toBe(lines.join(""));
});
