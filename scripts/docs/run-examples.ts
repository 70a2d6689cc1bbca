// `npm run task docs:examples [-- PART-OF-A-PATH...]` runs every code block of the README and
// docs/, including those that need the npm registry, Python or Docker. `npm run compat` also runs
// it. The pages that run other systems are left to `npm run task compat:integrations`.

import { spawnSync } from "node:child_process";
import { follow, needsOf } from "./follow.ts";
import { readPages } from "./pages.ts";
import { findPorts, startSharedCluster } from "./ports.ts";
import { unmetAmong } from "./prerequisites.ts";
import { chooseWalkthroughs, isIntegration, walkthroughsOf } from "./walkthrough.ts";

const all = walkthroughsOf(readPages()).filter((walkthrough) => !isIntegration(walkthrough));
const parts = process.argv.slice(2);
const chosen = chooseWalkthroughs(all, parts);

if (parts.length === 0) {
  process.exitCode =
    spawnSync("npm", ["run", "task", "docs:build"], { stdio: "inherit" }).status ?? 1;
}

const sharedPort = await findPorts();
await using _cluster = await startSharedCluster(sharedPort);
for (const { name, steps } of chosen) {
  const unmet = unmetAmong(needsOf(steps));
  for (const need of unmet) console.log(`SKIPPED in ${name}: the blocks that need ${need}`);
  const possible = steps.filter((step) => !needsOf([step]).some((need) => unmet.includes(need)));
  if (possible.every(({ kind }) => kind === "file")) continue;
  try {
    await follow(possible, { sharedPort, timeoutMs: 600_000 });
    console.log(`passed: ${name}, ${possible.length} of ${steps.length} steps`);
  } catch (error) {
    console.log(`FAILED: ${name}`, error);
    process.exitCode = 1;
  }
}
