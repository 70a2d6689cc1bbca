import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";

test("the streams demo kills an instance and a broker, and no window is wrong", async () => {
  const program = join(import.meta.dirname, "../../src/demo/streams-main.ts");
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [program, "--json"]);
  expect(stderr).toBe("");
  expect(stdout).toMatch(/kill -9 instance-2.*kill -9 node/s);
  const lastLine = stdout.trimEnd().split("\n").at(-1) ?? "";
  expect(JSON.parse(lastLine)).toEqual({ records: 20_000, windows: 17_473, wrong: 0 });
});
