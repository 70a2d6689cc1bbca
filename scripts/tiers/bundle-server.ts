// Vitest runs this module once before the cluster tests. They start hundreds of servers, and the
// release bundle starts in less than a third of the CPU time that the sources need.

import { chmodSync, mkdtempDisposableSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildStandalone } from "@sordini/release";
import type { TestProject } from "vitest/node";

/** Builds the bundle, and returns the function that removes it. The nightly tier runs sources. */
export async function setup(project: TestProject): Promise<(() => void) | undefined> {
  if (project.getProvidedContext().tier === "nightly") return undefined;
  const directory = mkdtempDisposableSync(join(realpathSync(tmpdir()), "sordini-bundle-"));
  chmodSync(directory.path, 0o755); // Some tests start a server as another user.
  // The server finds its own entry file by the name of its package.
  const bundle = join(directory.path, "node_modules/sordini");
  await buildStandalone(bundle, { hasSbom: false });
  project.provide("bundle", bundle);
  return () => directory.remove();
}
