import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "./checkout.ts";

/**
 * Returns the license and notice texts of the libraries that `modules` belong to, which must ship
 * with the bundle. Returns "" if there are none. Throws if a library declares no license.
 */
export function thirdPartyLicenses(modules: readonly string[]): string {
  const library = /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;
  const directories = new Set(modules.flatMap((path) => library.exec(path)?.[0] ?? []));
  // Libraries with the same text, such as the parts of the AWS SDK, are listed above one copy.
  const byText = Map.groupBy([...directories].map(licenseOf), ({ text }) => text);
  const sections = [...byText].map(([text, libraries]) => {
    const titles = new Set(libraries.map(({ title }) => title));
    return `${[...titles].sort().join("\n")}\n\n${text}`;
  });
  return sections.sort().join(`\n${"-".repeat(80)}\n\n`);
}

function licenseOf(directory: string): { title: string; text: string } {
  const { name, version, license } = readManifest(directory);
  if (license === undefined) throw new Error(`Cannot bundle ${name}: it declares no license`);
  const texts = readdirSync(directory)
    .filter((file) => /^(licen[cs]e|notice)/i.test(file))
    .map((file) => readFileSync(join(directory, file), "utf8"));
  return { title: `${name} ${version} (${license})`, text: texts.join("\n") };
}
