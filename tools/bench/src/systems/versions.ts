// This file provides the versions of Sordini that are measured: this checkout, and others.

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { installDirectory, run } from "@sordini/toolkit/install";
import {
  commitOf,
  installCommit,
  repository,
  serverProgramIn,
} from "@sordini/toolkit/install-commit";

export interface Version {
  readonly side: string;
  /** The commit, with `-dirty` if the packages have changes. */
  readonly version: string;
  /** Builds or installs the version on the first call, and returns its entry files. */
  programs(): Promise<Programs>;
}

export interface Programs {
  /** The root of the checkout. */
  readonly directory: string;
  readonly server: string;
  readonly cli: string;
  readonly sdk: string;
}

/**
 * Returns this checkout. It is built as users get it, unless `isBuilt` is false, which makes it
 * comparable with another version that runs from its sources.
 */
export function ownVersion(side: string, { isBuilt }: { readonly isBuilt: boolean }): Version {
  const programs = once(async () => (isBuilt ? build() : sourcesIn(repository)));
  return { side, version: versionIn(repository), programs };
}

/** Returns the version in a checkout's directory or at a git ref, or null if there is neither. */
export async function findVersion(side: string): Promise<Version | null> {
  const directory = resolve(side);
  if (existsSync(serverProgramIn(directory))) {
    return { side, version: versionIn(directory), programs: async () => sourcesIn(directory) };
  }
  const commit = await commitOf(side);
  if (commit === null) return null;
  return { side, version: commit, programs: once(async () => sourcesIn(await cached(commit))) };
}

/** Returns a function that loads modules as the sources of this version would. */
export async function requireIn(version: Version): Promise<NodeJS.Require> {
  return createRequire(join((await version.programs()).directory, "package.json"));
}

function sourcesIn(directory: string): Programs {
  return {
    directory,
    server: serverProgramIn(directory),
    cli: join(directory, "packages/cli/bin/sordini.js"),
    sdk: createRequire(join(directory, "package.json")).resolve("@sordini/client"),
  };
}

/** The bundler runs in a process of its own, so that its threads and memory end with it. */
async function build(): Promise<Programs> {
  // Another run in this checkout may be using its own build.
  const output = installDirectory(`bench-build-${process.pid}`);
  process.once("exit", () => rmSync(output, { recursive: true, force: true }));
  const script = fileURLToPath(new URL("./build.ts", import.meta.url));
  await run(process.execPath, [script, output]);
  return {
    directory: repository,
    server: join(output, "sordini/lib/server.js"),
    cli: join(output, "sordini/lib/sordini.js"),
    sdk: join(output, "client/lib/index.js"),
  };
}

/** The cache is not in node_modules, because Node refuses to run TypeScript from there. */
async function cached(commit: string): Promise<string> {
  const cache = process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache");
  const directory = join(cache, "sordini-bench", commit);
  if (existsSync(directory)) return directory;
  const installed = await installCommit(commit);
  if (installed === null) throw new Error(`Git no longer knows the commit ${commit}`);
  mkdirSync(dirname(directory), { recursive: true });
  // A move between file systems is not atomic, so only a complete copy gets the final name.
  const incomplete = `${directory}.${process.pid}`;
  await run("mv", [installed.directory, incomplete]);
  renameSync(incomplete, directory);
  return directory;
}

/** Only changes to what is measured count, so a commit of results or docs does not end a run. */
function versionIn(directory: string): string {
  const git = (...args: readonly string[]): string =>
    spawnSync("git", [...args, "--", "packages"], { cwd: directory }).stdout?.toString() ?? "";
  const commit = git("log", "-1", "--format=%h").trim() || "unknown";
  return git("status", "--porcelain") === "" ? commit : `${commit}-dirty`;
}

/** Returns a function that calls `prepare` only the first time. */
export function once<T>(prepare: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => (result ??= prepare());
}
