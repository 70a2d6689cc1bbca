import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { retryWhileBusy, supports, watchdogCommand } from "../src/index.ts";

describe("retryWhileBusy", () => {
  const failing = (code: string) => vi.fn<() => Promise<string>>().mockRejectedValue({ code });

  test("succeeds once another program has closed the file", async () => {
    const rename = failing("EIO").mockRejectedValueOnce({ code: "EPERM" }).mockResolvedValue("ok");
    expect(await retryWhileBusy(rename, [0, 0])).toBe("ok");
  });

  test.each([
    ["EBUSY", 3],
    ["EIO", 1],
  ])("gives up on %s after %i calls", async (code, calls) => {
    const rename = failing(code);
    await expect(retryWhileBusy(rename, [0, 0])).rejects.toEqual({ code });
    expect(rename).toHaveBeenCalledTimes(calls);
  });
});

test.runIf(supports.posixShell).each(["linux", "darwin"])(
  "%s finds its descriptor limit",
  (name) => {
    const program = `
    Object.defineProperty(process, "platform", { value: "${name}" });
    import("${import.meta.resolve("../src/index.ts")}")
      .then(({ openFilesLimit }) => process.stdout.write(String(openFilesLimit())));`;
    const args = ["-c", 'ulimit -n 200; exec "$@"', "sh", process.execPath, "-e", program];
    expect(execFileSync("/bin/sh", args, { encoding: "utf8" })).toBe("200");
  },
);

test("the watchdog deletes its directory when its stdin closes", async () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini watchdog "));
  const watchdog = spawn(...watchdogCommand(directory), { detached: true });
  watchdog.stdin.end();
  await once(watchdog, "exit");
  expect(existsSync(directory)).toBe(false);
});
