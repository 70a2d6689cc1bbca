import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "./bundle.ts";
import { installedFolder, readManifest, root } from "./checkout.ts";
import { writeLaunchers } from "./launchers.ts";
import { thirdPartyLicenses } from "./licenses.ts";
import { supportedNodes } from "./node-version.ts";
import type { Product } from "./products.ts";

/** Fills `folder`, which is new or empty, with exactly what `npm pack` is to take. */
export async function buildProduct(product: Product, folder: string): Promise<void> {
  const licenses = thirdPartyLicenses(await bundle(product, folder));
  if (product.kind === "program") await writeLaunchers(product, folder);
  if (licenses !== "") writeFileSync(join(folder, "THIRD-PARTY-LICENSES"), licenses);
  copyFileSync(join(root, "LICENSE"), join(folder, "LICENSE"));
  copyFileSync(join(installedFolder(product.name), "README.md"), join(folder, "README.md"));
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifestOf(product), null, 2)}\n`);
  if (product.kind === "library") {
    // On demand: the image is built without the compiler installed.
    const { writeDeclarations } = await import("./declarations.ts");
    await writeDeclarations(product, folder);
  }
}

function manifestOf({ name, dependencies, entryFields }: Product): object {
  const { version, description, license } = readManifest(installedFolder(name));
  return {
    name,
    version,
    description,
    keywords: ["sordini", "kafka", "event-log", "streaming"],
    license,
    engines: { node: supportedNodes },
    ...entryFields,
    dependencies: Object.fromEntries(
      dependencies.map((each) => [each, readManifest(installedFolder(each)).version]),
    ),
  };
}
