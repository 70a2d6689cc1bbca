import { execFileSync, spawnSync } from "node:child_process";
import { root } from "../checkout.ts";

/** A program followed by its arguments. */
export type Command = readonly [string, ...string[]];

/** Runs a command in the checkout and shows its output. Throws if it fails. */
export function run([program, ...args]: Command, variables: NodeJS.ProcessEnv = {}): void {
  const env = { ...process.env, ...variables };
  execFileSync(program, args, { cwd: root, env, stdio: "inherit" });
}

/**
 * Runs a command that looks `name` up in a registry. Throws if it fails with an error that does not
 * match `missing`, so that an outage of the registry never leads to replacing a release.
 */
export function isPublished(name: string, [program, ...args]: Command, missing: RegExp): boolean {
  const { error, status, stderr } = spawnSync(program, args, { cwd: root, encoding: "utf8" });
  if (error !== undefined) throw error;
  if (status !== 0) {
    if (missing.test(stderr)) return false;
    throw new Error(`Cannot find out whether ${name} is published:\n${stderr}`);
  }
  process.stdout.write(`${name} is already published.\n`);
  return true;
}
