// The plain manifests are rendered from the Helm chart. They carry a digest of the chart and of
// their own text, so that `npm run check` can tell without helm whether they are current.
import { createHash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { withForwardSlashes } from "@sordini/platform";

const deployDirectory = join(import.meta.dirname, "../../deploy");
export const chartDirectory = join(deployDirectory, "helm/sordini");
export const manifestsPath = join(deployDirectory, "kubernetes/sordini.yaml");

/** Returns the comment that precedes `objects`, if they were rendered from the current chart. */
export function headerOf(objects: string): string {
  const hash = createHash("sha256").update(objects);
  for (const path of globSync("**/*.*", { cwd: chartDirectory })
    .map(withForwardSlashes)
    .toSorted()) {
    hash.update(readFileSync(join(chartDirectory, path)));
  }
  return [
    "# Three nodes in the namespace `sordini`; see docs/operations/kubernetes.md.",
    "# `npm run task gen:kubernetes` renders this file from deploy/helm/sordini. Do not edit it.",
    `# Digest: ${hash.digest("hex").slice(0, 16)}`,
    "",
  ].join("\n");
}
