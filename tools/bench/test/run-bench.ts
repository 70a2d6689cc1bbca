import { execFile } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { readResults } from "../src/measuring/results.ts";

const main = fileURLToPath(new URL("../src/main.ts", import.meta.url));

/** Runs `npm run bench` in processes of its own, with one temporary results file. */
export function benchCommand() {
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-bench-test-"));
  const file = join(directory.path, "results.json");
  return {
    run: (line: string, env = process.env) =>
      promisify(execFile)(process.execPath, [main, ...line.split(" "), "--results", file], { env }),
    rows: () => readResults(file).rows,
    [Symbol.dispose]: () => directory.remove(),
  };
}
