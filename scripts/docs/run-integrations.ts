// `npm run task compat:integrations [-- PART-OF-A-PATH...]` runs the code blocks of the pages that
// connect Sordini to other systems, and installs what they need. Each page gets a new cluster.

import { follow, needsOf } from "./follow.ts";
import { readPages } from "./pages.ts";
import { findPorts, startSharedCluster } from "./ports.ts";
import { prerequisites, unmetAmong } from "./prerequisites.ts";
import { chooseWalkthroughs, isIntegration, type Step, walkthroughsOf } from "./walkthrough.ts";

const counts = { passed: 0, failed: 0, skipped: 0 };
const integrations = walkthroughsOf(readPages()).filter(isIntegration);
for (const { name, steps } of chooseWalkthroughs(integrations, process.argv.slice(2))) {
  const failedProbes = unmetAmong(needsOf(steps)).map((need) => prerequisites[need]?.probe);
  if (failedProbes.length > 0) {
    console.log(`SKIPPED: ${name}, because this fails here: ${failedProbes.join("; ")}`);
    counts.skipped++;
    continue;
  }
  const startMs = performance.now();
  try {
    await runPage(steps);
    const seconds = Math.round((performance.now() - startMs) / 1000);
    console.log(`passed: ${name}, ${steps.length} steps in ${seconds} s`);
    counts.passed++;
  } catch (error) {
    console.log(`FAILED: ${name}`, error);
    counts.failed++;
  }
}
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
if (counts.failed > 0) process.exitCode = 1;

async function runPage(steps: readonly Step[]): Promise<void> {
  const sharedPort = await findPorts();
  await using _cluster = await startSharedCluster(sharedPort);
  await follow(steps, { sharedPort, timeoutMs: 600_000 });
}
