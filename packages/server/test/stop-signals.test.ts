import { spawn } from "node:child_process";
import { once } from "node:events";
import { supports } from "@sordini/platform";
import { expect, test } from "vitest";

// This program handles stop signals and never exits by itself. Node cannot open a terminal, so the
// arguments list the descriptors that should appear to be one. It prints "stops" once a second
// Ctrl-C would take effect, and "outlived" for each later signal that it survives.
const module = import.meta.resolve("../src/stop-signals.ts");
const program = `
  import { syncBuiltinESMExports } from "node:module";
  import tty from "node:tty";
  tty.isatty = (descriptor) => process.argv.slice(1).includes(String(descriptor));
  syncBuiltinESMExports();
  const { listenForStop } = await import(${JSON.stringify(module)});
  const stop = listenForStop();
  process.on("exit", (code) => console.log("ended", code));
  let count = 0;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.on(name, () => {
      if (count++ > 0) console.log("outlived", name);
      else setTimeout(() => console.log("stops", stop.reason), 300);
    });
  }
  setInterval(() => undefined, 1_000);
  console.log("runs");
`;

/** Sends the signals one at a time, and returns the line that the program prints after each. */
async function outputAfter(
  signals: readonly NodeJS.Signals[],
  terminals: readonly number[],
): Promise<string[]> {
  const args = ["--input-type=module", "-e", program, ...terminals.map(String)];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const lines: string[] = [];
  try {
    const readLine = async (): Promise<void> => {
      const [text] = (await once(child.stdout, "data")) as [Buffer];
      lines.push(String(text).trim());
    };
    await readLine();
    for (const signal of signals) {
      child.kill(signal);
      await readLine();
    }
    return lines;
  } finally {
    // Nothing reads the pipe any more, so it must not report how the child ends.
    child.stdout.destroy();
    child.kill("SIGKILL");
  }
}

test.runIf(supports.signals).each([[[0]], [[2]], [[0, 2]]])(
  "a second Ctrl-C in a terminal exits immediately: %j",
  async (terminals) => {
    expect(await outputAfter(["SIGINT", "SIGTERM", "SIGINT"], terminals)).toEqual([
      "runs",
      "stops SIGINT",
      "outlived SIGTERM",
      "ended 130",
    ]);
  },
);

test.runIf(supports.signals)(
  "without a terminal, repeated signals do not cut the shutdown short",
  async () => {
    expect(await outputAfter(["SIGINT", "SIGINT", "SIGHUP"], [])).toEqual([
      "runs",
      "stops SIGINT",
      "outlived SIGINT",
      "outlived SIGHUP",
    ]);
  },
);
