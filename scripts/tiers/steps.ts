import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** One command of the nightly tier. */
export interface Step {
  /** A shell command that exits with 0 if its checks pass. */
  readonly command: string;
  /** A shell command that fails if this machine lacks something that the step needs. */
  readonly needs?: string;
}

/**
 * Runs all steps in order, even after a failure, and returns true if none failed. `print` receives
 * each line of their output, and then a summary that repeats everything that was skipped.
 */
export async function runSteps(
  steps: readonly Step[],
  print: (line: string) => void,
): Promise<boolean> {
  const summary: string[] = [];
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const { command, needs } of steps) {
    if (needs !== undefined && spawnSync(needs, { shell: true, stdio: "ignore" }).status !== 0) {
      counts.skipped++;
      summary.push(`SKIPPED: ${command}, because \`${needs}\` fails on this machine.`);
      continue;
    }
    print(`\n$ ${command}`);
    const skippedParts = new Set<string>();
    const hasPassed = await runCommand(command, (line) => {
      print(line);
      if (/^\s*SKIPPED\b/.test(line)) skippedParts.add(`  ${line.trim()}`);
    });
    counts[hasPassed ? "passed" : "failed"]++;
    summary.push(`${hasPassed ? "passed" : "FAILED"}: ${command}`, ...skippedParts);
  }
  for (const line of ["", ...summary]) print(line);
  print(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
  return counts.failed === 0;
}

async function runCommand(command: string, onLine: (line: string) => void): Promise<boolean> {
  const child = spawn(command, { shell: true, stdio: ["ignore", "pipe", "pipe"] });
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", onLine);
  await once(child, "close");
  return child.exitCode === 0;
}
