// Vitest runs this module once before the tests of the packed packages.

import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildTarballs, type Tarball } from "@sordini/release";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  export interface ProvidedContext {
    /** The packed packages, which tests must not change. */
    tarballs: Tarball[];
  }
}

/** Builds the tarballs, and returns the function that removes them. */
export async function setup(project: TestProject): Promise<() => void> {
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-tarballs-"));
  project.provide("tarballs", await buildTarballs(directory.path));
  return () => directory.remove();
}
