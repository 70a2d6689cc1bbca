import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildProduct } from "./build.ts";
import { root } from "./checkout.ts";
import { products } from "./products.ts";

/** The fields of the repository's package.json that an installation from git uses. */
interface RootManifest {
  readonly name: string;
  readonly license: string;
  readonly engines: object;
  readonly bin: { readonly sordini: string };
  /** Maps each product to `file:` and its workspace. */
  readonly dependencies: Readonly<Record<string, string>>;
  readonly optionalDependencies: object;
}

/**
 * Turns a throwaway clone into the package that `npm install git+URL` installs. **It destroys the
 * clone's sources.**
 *
 * A git URL gives one package, but users import several names. The repository's package.json
 * therefore depends on the products' workspaces, and npm links each of them into the user's
 * `node_modules`. npm reads that file before the build, so its dependencies and its command must
 * keep their paths, and only the contents can change. npm cannot replace a package that contains
 * the targets of links, so users uninstall it before they install another commit.
 */
export async function replaceSourcesWithProducts(): Promise<void> {
  const manifestPath = join(root, "package.json");
  const manifest = JSON.parse(readFileSync(manifestPath, "utf8")) as RootManifest;
  const { name, license, engines, bin, dependencies, optionalDependencies } = manifest;
  const workspaceOf = (product: { name: string }): string => {
    const specifier = dependencies[product.name];
    if (specifier === undefined) throw new Error(`package.json must depend on ${product.name}`);
    return specifier.replace("file:", "");
  };
  // Each product is built from the sources of others, so none is replaced before all are built.
  for (const product of products)
    await buildProduct(product, join(root, "dist", product.directory));
  for (const product of products) {
    const workspace = join(root, workspaceOf(product));
    rmSync(workspace, { recursive: true });
    renameSync(join(root, "dist", product.directory), workspace);
  }
  const command = join(root, bin.sordini);
  mkdirSync(dirname(command));
  writeFileSync(command, '#!/usr/bin/env node\nrequire("../lib/sordini.js");\n');
  // Without `scripts`, npm does not run `prepare` a second time when it packs the clone.
  const files = products.map(workspaceOf);
  const packed = { name, license, engines, bin, files, dependencies, optionalDependencies };
  writeFileSync(manifestPath, `${JSON.stringify(packed, null, 2)}\n`);
}
