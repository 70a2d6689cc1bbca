// Runs a walkthrough in a temporary directory, against real processes.

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { root } from "./pages.ts";
import { findPorts, startSharedCluster, withPorts } from "./ports.ts";
import { installAll, withInstallation } from "./prerequisites.ts";
import { Terminal } from "./terminal.ts";
import type { Step } from "./walkthrough.ts";

export interface FollowOptions {
  /** The first port of the cluster that is shared by pages that do not start their own. */
  readonly sharedPort: number;
  /** The timeout of each step. */
  readonly timeoutMs: number;
}

/** Returns the distinct `needs=` values of the steps. */
export function needsOf(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap((step) => (step.kind === "file" ? [] : (step.needs ?? []))))];
}

/** Installs what the steps need, runs them and cleans up. Throws at the first step that fails. */
export async function follow(steps: readonly Step[], options: FollowOptions): Promise<void> {
  const needs = needsOf(steps);
  const installations = await installAll(needs);
  const hasCluster = steps.some(({ text }) => /sordini (dev|server)\b|docker compose/.test(text));
  // Other pages can create so many topics that the shared cluster only summarizes its events.
  const readsEvents = steps.some(({ text }) => text.includes("sordini cluster events"));
  const port = hasCluster || readsEvents ? await findPorts() : options.sharedPort;

  await using cleanup = new AsyncDisposableStack();
  if (readsEvents && !hasCluster) cleanup.use(await startSharedCluster(port));
  const home = fs.mkdtempSync(join(tmpdir(), "sordini-docs-"));
  // A killed `sordini dev` has its data removed concurrently, and rmSync stops if a file vanishes.
  cleanup.defer(() => fs.promises.rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const directory = join(home, "sordini");
  const environment = installations.reduce(withInstallation, environmentOf(home, port));
  fs.mkdirSync(directory);
  if (needs.length > 0) copyCheckout(directory);
  else fs.writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  // If npm runs, node_modules must not be a link, or npm would modify this checkout through it.
  if (!needs.includes("install")) {
    fs.symlinkSync(join(root, "node_modules"), join(directory, "node_modules"));
  } else if (!steps[0]?.text.includes("npm ci")) {
    execFileSync("npm", ["ci"], { cwd: directory, env: environment, stdio: "pipe" });
  }
  if (needs.includes("docker")) cleanup.defer(isolateCompose(directory, port));

  const terminal = cleanup.use(
    new Terminal({ directory, environment, timeoutMs: options.timeoutMs }),
  );
  try {
    for (const step of steps) await terminal.run(stepWithPorts(step, port));
  } catch (error) {
    // The directory is about to be deleted, and a server's log often explains the failure.
    throw new Error(`${(error as Error).message}${serverLogsIn(directory)}`, { cause: error });
  }
}

function stepWithPorts(step: Step, port: number): Step {
  const text = withPorts(step.text, port);
  if (step.kind === "file") return { ...step, text };
  return { ...step, text, output: step.output.map((line) => withPorts(line, port)) };
}

/** Returns the last lines of each server log that a page has written. */
function serverLogsIn(directory: string): string {
  const tails = fs.globSync("{,*/}{server,node-}*.log", { cwd: directory }).map((path) => {
    const lines = fs.readFileSync(join(directory, path), "utf8").split("\n");
    return `\nThe end of ${path}:\n${lines.slice(-40).join("\n")}`;
  });
  return tails.join("");
}

function environmentOf(home: string, port: number): NodeJS.ProcessEnv {
  // The real npx downloads missing packages, and we do not own our package names on the registry.
  const bin = join(home, "bin");
  fs.mkdirSync(bin);
  fs.writeFileSync(join(bin, "npx"), '#!/bin/sh\nexec ./node_modules/.bin/"$@"\n', { mode: 0o755 });
  const ours = /^(KAFKA_|SORDINI_|COMPOSE_|npm_config_(local_prefix|allow_scripts)$)/;
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ours.test(name))),
    PATH: [bin, join(root, "node_modules", ".bin"), process.env["PATH"]].join(delimiter),
    TMPDIR: home,
    XDG_CONFIG_HOME: home, // The examples must not use or change the developer's profiles.
    NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache"),
    PYTHONUNBUFFERED: "1",
    SORDINI_BOOTSTRAP: `127.0.0.1:${port}`,
  };
}

/** Copies the files that a fresh clone would have, including uncommitted changes. */
function copyCheckout(directory: string): void {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  for (const path of execFileSync("git", list, { cwd: root, encoding: "utf8" }).split("\0")) {
    const source = join(root, path);
    if (path !== "" && fs.existsSync(source)) fs.cpSync(source, join(directory, path));
  }
  // The install page uses the copy as a git URL, which needs a commit.
  const git = (...args: string[]) => execFileSync("git", args, { cwd: directory, stdio: "pipe" });
  git("init");
  git("add", "--all");
  const author = ["-c", "user.name=Sordini", "-c", "user.email=", "-c", "commit.gpgSign=false"];
  git(...author, "commit", "--quiet", "--no-verify", "--message=Copy the checkout");
}

/**
 * Gives the copied compose file its own project name, image and ports, so that a page's `down
 * --volumes` cannot delete the developer's own cluster. Returns a cleanup function.
 */
function isolateCompose(directory: string, port: number): () => void {
  const file = join(directory, "docker-compose.yml");
  const name = `sordini-docs-${process.pid}-${port}`;
  const text = withPorts(fs.readFileSync(file, "utf8"), port);
  fs.writeFileSync(file, text.replaceAll(/^(name| +image): .*$/gm, `$1: ${name}`));
  const down = ["compose", "-p", name, "-f", file, "down", "--volumes", "--rmi", "all"];
  return () => void execFileSync("docker", down, { stdio: "pipe" });
}
