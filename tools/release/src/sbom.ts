// The list of libraries comes from the bundler. A tool that reads the lockfile would add libraries
// that tree shaking drops, and a bundler plugin would miss the console's separate builds.
import { Enums, Models, Serialize, SPDX, Spec } from "@cyclonedx/cyclonedx-library";
import { PackageURL } from "packageurl-js";
import { installedDirectory, readManifest } from "./checkout.ts";
import type { Product } from "./products.ts";

/**
 * Returns a product's software bill of materials as CycloneDX 1.6 JSON. `libraries` are the
 * directories of the libraries that it contains. The result has no timestamp, path or download
 * URL, so it does not depend on the machine or its registry.
 */
export function billOfMaterials(product: Product, libraries: readonly string[]): string {
  const bom = new Models.Bom();
  const subject = componentOf(installedDirectory(product.name));
  if (product.kind === "program") subject.type = Enums.ComponentType.Application;
  bom.metadata.component = subject;
  bom.metadata.tools.components.add(
    componentOf(installedDirectory("@cyclonedx/cyclonedx-library")),
  );
  // npm can install the same version in several directories.
  const byUrl = new Map(libraries.map(componentOf).map((each) => [each.purl, each]));
  for (const component of byUrl.values()) {
    bom.components.add(component);
    subject.dependencies.add(component.bomRef);
  }
  const normalizers = new Serialize.JSON.Normalize.Factory(Spec.Spec1dot6);
  return new Serialize.JsonSerializer(normalizers).serialize(bom, { sortLists: true, space: 2 });
}

function componentOf(directory: string): Models.Component {
  const { name: fullName, version, license } = readManifest(directory);
  const [name, group] = fullName.split("/").reverse() as [string, string?];
  const purl = new PackageURL("npm", group, name, version).toString();
  const properties = { group, version, purl, bomRef: purl };
  const component = new Models.Component(Enums.ComponentType.Library, name, properties);
  if (license !== undefined) {
    const License = SPDX.isSupportedSpdxId(license) ? Models.SpdxLicense : Models.LicenseExpression;
    component.licenses.add(new License(license));
  }
  return component;
}
