import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, test } from "vitest";
import { LongestTurn, turnTellingLauncher } from "../src/stalls.ts";

test("only the lines of the probe count, the longest of them once", () => {
  const turns = new LongestTurn();
  for (const line of ['{"turnMs":3.5}', '{"turnMs":12.25}', '{"level":30}', '{"turnMs":4}']) {
    turns.hear(line);
  }
  expect(turns.take()).toBe(12.25);
  expect(turns.take()).toBe(0);
});

test.runIf(process.platform !== "win32")(
  "a process tells of a turn that kept it busy",
  async () => {
    const work = `setTimeout(() => {
    const begin = process.threadCpuUsage().user;
    while (process.threadCpuUsage().user - begin < 50_000);
    setTimeout(() => {}, 20);
  }, 20);`;
    const [env, ...words] = [...turnTellingLauncher, process.execPath, "-e", work];
    const child = spawn(env, words, { stdio: ["ignore", "ignore", "pipe"] });
    const turns = new LongestTurn();
    createInterface({ input: child.stderr }).on("line", (line) => turns.hear(line));
    await once(child, "close");
    expect(turns.take()).toBeGreaterThan(40);
  },
);
