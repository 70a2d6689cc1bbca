import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { installDirectory, run } from "@sordini/toolkit/install";

const instrumenterPackage = "@stryker-mutator/instrumenter";
const instrumenterVersion = "10.1.1";

/** One small change to a source file. Lines and columns count from 0. */
export interface Mutant {
  readonly id: string;
  readonly replacement: string;
  readonly location: Record<"start" | "end", { readonly line: number; readonly column: number }>;
  readonly status?: "Ignored";
}

/** A source file that contains all of its mutants, each behind a switch. */
export interface InstrumentedFile {
  readonly path: string;
  readonly source: string;
  readonly mutants: readonly Mutant[];
}

interface Stryker {
  readonly Instrumenter: new (
    logger: object,
  ) => {
    instrument(
      files: readonly object[],
      options: object,
    ): Promise<{ files: [{ content: string }]; mutants: Mutant[] }>;
  };
}

/** Instruments a file in memory. The first call installs Stryker, so it needs the npm registry. */
export async function instrument(path: string): Promise<InstrumentedFile> {
  const { Instrumenter } = await loadStryker();
  const logger = { debug: () => undefined, info: () => undefined, isDebugEnabled: () => false };
  const { files, mutants } = await new Instrumenter(logger).instrument(
    [{ name: path, content: readFileSync(path, "utf8"), mutate: true }],
    // An emptied string changes only a message, or else the compiler rejects it.
    { plugins: null, ignorers: [], excludedMutations: ["StringLiteral"] },
  );
  const active = mutants.filter(({ status }) => status !== "Ignored");
  return { path, source: files[0].content, mutants: active };
}

async function loadStryker(): Promise<Stryker> {
  const directory = installDirectory(`stryker-${instrumenterVersion}`);
  const lockFile = join(directory, "package-lock.json");
  if (!existsSync(lockFile)) {
    const flags = ["--prefix", directory, "--ignore-scripts", "--no-audit"];
    const pinned = `${instrumenterPackage}@${instrumenterVersion}`;
    await run("npm", ["install", ...flags, pinned], { directory });
  }
  const entry = createRequire(lockFile).resolve(instrumenterPackage);
  return (await import(pathToFileURL(entry).href)) as Stryker;
}
