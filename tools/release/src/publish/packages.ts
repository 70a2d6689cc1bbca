import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "../checkout.ts";
import { type Product, products } from "../products.ts";
import { channelOf, isBackport, version } from "../version.ts";
import { isPublished, lookUp, run } from "./commands.ts";

export interface PackageOptions {
  /** The URL of the npm registry. */
  readonly registry: string;
  /** The URL of the repository whose workflow is running, or undefined for no attestation. */
  readonly provenance: string | undefined;
  /** An empty directory for the builds. */
  readonly workDirectory: string;
}

const notFound = /\bE404\b/;

/** Builds the packages that the registry lacks, and then publishes each one after its peers. */
export async function publishPackages(options: PackageOptions): Promise<void> {
  const { registry, provenance, workDirectory } = options;
  // A scope's registry in the user's .npmrc would take precedence over --registry.
  const target = [`--registry=${registry}`, `--@sordini:registry=${registry}`];
  const missing = products.filter(({ name }) => {
    const id = `${name}@${version}`;
    return !isPublished(id, ["npm", "view", id, "version", ...target], notFound);
  });
  // This import is lazy because the other steps run without `npm ci`.
  const { buildProduct } = await import("../build.ts");
  for (const product of missing) {
    await buildProduct(product, join(workDirectory, product.directory));
    completeManifest(product, options);
  }
  const flags = ["--access=public"];
  if (provenance !== undefined) flags.push("--provenance");
  for (const { name, directory } of missing) {
    const tag = `--tag=${distTagOf(name, target)}`;
    run(["npm", "publish", join(workDirectory, directory), tag, ...target, ...flags]);
  }
}

/** npm moves a dist-tag to each version that it publishes, so an older version needs its own. */
function distTagOf(name: string, target: readonly string[]): string {
  const id = `${name}@${channelOf(version)}`;
  const current = lookUp(id, ["npm", "view", id, "version", ...target], notFound);
  return isBackport(version, current) ? "backport" : channelOf(version);
}

/**
 * Adds the repository, which npm compares with the attestation, and pins our packages to each
 * other. A plain build has no such pins, because npm would look them up on a registry.
 */
export function completeManifest(
  product: Product,
  { provenance, workDirectory }: PackageOptions,
): void {
  const directory = join(workDirectory, product.directory);
  const built = readManifest(directory);
  const peerDependencies = { ...built.peerDependencies };
  for (const { name } of products) {
    if (product.peers?.includes(name)) peerDependencies[name] = version;
  }
  const repository = provenance && { type: "git", url: `git+${provenance}.git` };
  const manifest = { ...built, repository, peerDependencies };
  writeFileSync(join(directory, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}
