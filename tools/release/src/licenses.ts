import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "./checkout.ts";

/**
 * The license and notice files of the libraries that `modules` belong to: they must travel with
 * every copy. Empty where no library is bundled. Throws for a library that names no license.
 */
export function thirdPartyLicenses(modules: readonly string[]): string {
  const library = /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;
  const folders = new Set(modules.flatMap((path) => library.exec(path)?.[0] ?? []));
  return [...new Set([...folders].map(licenseOf))].sort().join(`\n${"-".repeat(80)}\n\n`);
}

function licenseOf(folder: string): string {
  const { name, version, license } = readManifest(folder);
  if (license === undefined) throw new Error(`${name} names no license, so it cannot be bundled`);
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice)/i.test(file))
    .map((file) => readFileSync(join(folder, file), "utf8"));
  return [`${name} ${version} (${license})\n`, ...texts].join("\n");
}
