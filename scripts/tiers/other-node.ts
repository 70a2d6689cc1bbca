// `npm run task test:node -- oldest|newest [ARGUMENTS]` runs Vitest on the oldest Node that the
// packages support, or on the newest that exists. The tests start their servers on the same Node.

import { execFileSync, spawnSync } from "node:child_process";
import { npmCommand } from "@sordini/platform";
import { oldestNode } from "@sordini/release";

const [choice, ...vitestArgs] = process.argv.slice(2);
if (choice === "oldest" || choice === "newest") {
  const version = choice === "oldest" ? oldestNode : newestNode();
  process.stdout.write(`The tests run on Node ${version}.\n`);
  const exec = ["exec", "--yes", "--allow-scripts=node", `--package=node@${version}`, "--"];
  const vitest = ["node", "node_modules/vitest/vitest.mjs", "run", ...vitestArgs];
  const { status, error } = spawnSync(...npmCommand([...exec, ...vitest]), { stdio: "inherit" });
  if (error !== undefined) throw error;
  process.exitCode = status ?? 1;
} else {
  process.stderr.write("Usage: npm run task test:node -- oldest|newest [ARGUMENTS OF VITEST]\n");
  process.exitCode = 2;
}

/** Returns the highest release. The tag `latest` of that package may name an older major. */
function newestNode(): string {
  const view = npmCommand(["view", "node", "versions", "--json"]);
  const versions = [JSON.parse(execFileSync(...view, { encoding: "utf8" })) as string[]].flat(2);
  return versions
    .filter((version) => /^[\d.]+$/.test(version))
    .reduce((a, b) => (a.localeCompare(b, "en", { numeric: true }) > 0 ? a : b));
}
