// All workspaces and the chart have one version. A test checks that `filesAtVersion` changes none.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest, root } from "./checkout.ts";

/** The version of this checkout, such as `1.2.0` or `1.2.0-rc.1`. */
export const version = readManifest(join(root, "packages/cli")).version;

/** Returns the new text of each file that does not have the version `wanted` yet, by its path. */
export function filesAtVersion(wanted: string): Map<string, string> {
  const ourName = String.raw`"(?:sordini|@sordini/[\w-]+)"`;
  const dependency = new RegExp(String.raw`(?<=${ourName}: ")\d[^"]*`, "g");
  const inLockFile = /(?<="(?:packages|tools|examples)\/[\w-]+": \{[^{}]*"version": ")[^"]+/g;
  const patternsByGlob = {
    "{packages,tools,examples}/*/package.json": [/(?<=^ {2}"version": ")[^"]+/m, dependency],
    "package-lock.json": [inLockFile, dependency],
    "deploy/helm/sordini/Chart.yaml": [/(?<=^(?:version|appVersion): ).+/gm],
  };
  const changed = new Map<string, string>();
  for (const [glob, patterns] of Object.entries(patternsByGlob)) {
    for (const path of globSync(glob, { cwd: root })) {
      const before = readFileSync(join(root, path), "utf8");
      const after = patterns.reduce((text, pattern) => text.replace(pattern, wanted), before);
      if (after !== before) changed.set(join(root, path), after);
    }
  }
  return changed;
}

/** Returns the npm dist-tag and the image tag that move to a version when it is published. */
export function channelOf(released: string): "next" | "latest" {
  return released.includes("-") ? "next" : "latest";
}

/**
 * Returns true if publishing `released` must leave its channel at `current`, the version that the
 * channel has now. For example, a patch 1.9.1 leaves `latest` at 1.10.0.
 */
export function isBackport(released: string, current: string | undefined): boolean {
  // npm points `latest` at a package's first version, even if that is a prerelease.
  if (current === undefined || channelOf(current) !== channelOf(released)) return false;
  return released.localeCompare(current, "en", { numeric: true }) < 0;
}
