// Follows a walkthrough in a temporary folder, against real processes.

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { root } from "./pages.ts";
import { findPorts, withPorts } from "./ports.ts";
import { Terminal } from "./terminal.ts";
import type { Step } from "./walkthrough.ts";

export interface FollowOptions {
  /** First port of the three-node cluster that serves pages which do not start their own. */
  readonly sharedPort: number;
  /** For one step. */
  readonly timeoutMs: number;
}

/** The values of `needs=` among the steps. */
export function needsOf(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap((step) => (step.kind === "file" ? [] : (step.needs ?? []))))];
}

/** Throws at the first step that does not do what its page says. Leaves nothing behind. */
export async function follow(steps: readonly Step[], options: FollowOptions): Promise<void> {
  const needs = needsOf(steps);
  const hasCluster = steps.some(({ text }) => /sordini (dev|server)\b|docker compose/.test(text));
  const port = hasCluster ? await findPorts() : options.sharedPort;

  await using cleanup = new AsyncDisposableStack();
  const home = fs.mkdtempSync(join(tmpdir(), "sordini-docs-"));
  // Not rmSync, which stops where a file vanishes: a killed `sordini dev` has its data removed too.
  cleanup.defer(() => fs.promises.rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const folder = join(home, "sordini");
  const environment = environmentOf(home, port);
  fs.mkdirSync(folder);
  if (needs.length > 0) copyCheckout(folder);
  else fs.writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  // Never a link where npm runs: it would write through it, into this checkout.
  if (!needs.includes("install")) {
    fs.symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  } else if (!steps[0]?.text.includes("npm ci")) {
    execFileSync("npm", ["ci"], { cwd: folder, env: environment, stdio: "pipe" });
  }
  if (needs.includes("docker")) cleanup.defer(isolateCompose(folder, port));

  const terminal = cleanup.use(new Terminal({ folder, environment, timeoutMs: options.timeoutMs }));
  for (const step of steps) {
    const text = withPorts(step.text, port);
    if (step.kind === "file") await terminal.run({ ...step, text });
    else await terminal.run({ ...step, text, output: step.output.map((l) => withPorts(l, port)) });
  }
}

function environmentOf(home: string, port: number): NodeJS.ProcessEnv {
  // The real npx downloads what it does not find, and our names on the registry are not ours.
  const bin = join(home, "bin");
  fs.mkdirSync(bin);
  fs.writeFileSync(join(bin, "npx"), '#!/bin/sh\nexec ./node_modules/.bin/"$@"\n', { mode: 0o755 });
  const ours = /^(KAFKA_|SORDINI_|COMPOSE_|npm_config_(local_prefix|allow_scripts)$)/;
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ours.test(name))),
    PATH: [bin, join(root, "node_modules", ".bin"), process.env["PATH"]].join(delimiter),
    TMPDIR: home,
    NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache"),
    PYTHONUNBUFFERED: "1",
    SORDINI_BOOTSTRAP: `127.0.0.1:${port}`,
  };
}

/** What a fresh clone would have, with the changes that are not committed yet. */
function copyCheckout(folder: string): void {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  for (const path of execFileSync("git", list, { cwd: root, encoding: "utf8" }).split("\0")) {
    const source = join(root, path);
    if (path !== "" && fs.existsSync(source)) fs.cpSync(source, join(folder, path));
  }
}

/**
 * Gives the copy's compose file a project, an image and ports of its own: `down --volumes` on a
 * page must not reach the cluster of whoever runs the test. Returns what removes them again.
 */
function isolateCompose(folder: string, port: number): () => void {
  const file = join(folder, "docker-compose.yml");
  const name = `sordini-docs-${process.pid}-${port}`;
  const text = withPorts(fs.readFileSync(file, "utf8"), port);
  fs.writeFileSync(file, text.replaceAll(/^(name| +image): .*$/gm, `$1: ${name}`));
  const down = ["compose", "-p", name, "-f", file, "down", "--volumes", "--rmi", "all"];
  return () => void execFileSync("docker", down, { stdio: "pipe" });
}
