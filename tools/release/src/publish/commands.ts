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
 * Runs a command that looks `name` up in a registry, and returns its output, or undefined if its
 * error matches `missing`. Throws on any other error, so that an outage of the registry never leads
 * to replacing a release.
 */
export function lookUp(name: string, command: Command, missing: RegExp): string | undefined {
  const [program, ...args] = command;
  // `npm run --silent` passes its log level on, which would hide the error that we look for.
  const env = { ...process.env, npm_config_loglevel: "error" };
  const result = spawnSync(program, args, { cwd: root, env, encoding: "utf8" });
  if (result.error !== undefined) throw result.error;
  if (result.status === 0) return result.stdout.trim();
  if (missing.test(result.stderr)) return undefined;
  throw new Error(`Cannot find out whether ${name} is published:\n${result.stderr}`);
}

/** Returns true, and prints a note, if `lookUp` finds `name`. */
export function isPublished(name: string, command: Command, missing: RegExp): boolean {
  if (lookUp(name, command, missing) === undefined) return false;
  process.stdout.write(`${name} is already published.\n`);
  return true;
}
