import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "./bundle.ts";
import { installedDirectory, readManifest, root } from "./checkout.ts";
import { writeLaunchers } from "./launchers.ts";
import { copyLevelDb } from "./leveldb.ts";
import { bundledLibraries } from "./libraries.ts";
import { thirdPartyLicenses } from "./licenses.ts";
import { supportedNodes } from "./node-version.ts";
import { type Product, products } from "./products.ts";

export interface BuildOptions {
  /** Whether to write the bill of materials, `sbom.cdx.json`. The default is true. */
  readonly hasSbom?: boolean;
  /** The directories of the libraries that the caller ships beside the bundle. */
  readonly copiedLibraries?: readonly string[];
}

/** Builds a package into `directory`, which must be empty or absent, ready for `npm pack`. */
export async function buildProduct(
  product: Product,
  directory: string,
  { hasSbom = true, copiedLibraries = [] }: BuildOptions = {},
): Promise<void> {
  const libraries = bundledLibraries(await bundle(product, directory));
  const licenses = thirdPartyLicenses(libraries);
  if (product.kind === "program") await writeLaunchers(product, directory);
  if (product.hasLevelDb === true) copyLevelDb(directory);
  if (licenses !== "") writeFileSync(join(directory, "THIRD-PARTY-LICENSES"), licenses);
  copyFileSync(join(root, "LICENSE"), join(directory, "LICENSE"));
  copyFileSync(join(installedDirectory(product.name), "README.md"), join(directory, "README.md"));
  writeFileSync(
    join(directory, "package.json"),
    `${JSON.stringify(manifestOf(product), null, 2)}\n`,
  );
  if (hasSbom) {
    // This import is lazy so that it does not delay the bundle that the tests run.
    const { billOfMaterials } = await import("./sbom.ts");
    const sbom = billOfMaterials(product, [...libraries, ...copiedLibraries]);
    writeFileSync(join(directory, "sbom.cdx.json"), `${sbom}\n`);
  }
  if (product.kind === "library") {
    // This import is lazy because the container image is built without the TypeScript compiler.
    const { writeDeclarations } = await import("./declarations.ts");
    await writeDeclarations(product, directory);
  }
}

function manifestOf(product: Product): object {
  const { name, optionalDependencies = [], peers = [], entryFields } = product;
  const { version, description, license, peerDependencies } = readManifest(
    installedDirectory(name),
  );
  // npm looks up even an optional peer on the registry, where anyone could publish our names. It
  // ignores a name that is only in `peerDependenciesMeta`, which is enough for pnpm and Yarn.
  const foreignPeers = peers.filter((peer) => !products.some((each) => each.name === peer));
  return {
    name,
    version,
    description,
    keywords: ["sordini", "kafka", "event-log", "streaming"],
    license,
    engines: { node: supportedNodes },
    ...entryFields,
    optionalDependencies: mapOf(optionalDependencies, versionOf),
    peerDependencies: mapOf(foreignPeers, (peer) => peerDependencies?.[peer]),
    peerDependenciesMeta: mapOf(peers, () => ({ optional: true })),
  };
}

/** Returns undefined if there are no names, so that JSON leaves the field out. */
function mapOf(names: readonly string[], valueOf: (name: string) => unknown): object | undefined {
  if (names.length === 0) return undefined;
  return Object.fromEntries(names.map((name) => [name, valueOf(name)]));
}

function versionOf(name: string): string {
  return readManifest(installedDirectory(name)).version;
}
