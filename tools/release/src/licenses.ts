import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "./checkout.ts";

const headerComment = /^\/\/ Copyright.*\n(\/\/.*\n)+/;
// The parts of the AWS SDK come from one repository and share its license.
const awsLicense = { "../core/LICENSE": /[^]+/ };

/** Locates the texts of the libraries that have no license file, as a pattern for each file. */
const textLocations: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  "@aws-sdk/credential-provider-http": awsLicense,
  "@aws-sdk/credential-provider-login": awsLicense,
  "@aws-sdk/nested-clients": awsLicense,
  "node-rsa": { "README.md": /^## License\s[^]+^and disclaimer\.\s/m },
  // Buf's notice refers to the Apache License, which each of our packages has as its LICENSE.
  "@bufbuild/protobuf": {
    "dist/esm/index.js": headerComment,
    "dist/esm/wire/varint.js": headerComment,
  },
};

/**
 * Returns the license and notice texts of the libraries in `directories`, which must ship with the
 * bundle. Returns "" if there are none. Throws if a library declares no license or lacks its text.
 */
export function thirdPartyLicenses(directories: readonly string[]): string {
  // Libraries with the same text, such as the parts of the AWS SDK, are listed above one copy.
  const byText = Map.groupBy(directories.map(licenseOf), ({ text }) => text);
  const sections = [...byText].map(([text, libraries]) => {
    const titles = new Set(libraries.map(({ title }) => title));
    return `${[...titles].sort().join("\n")}\n\n${text}`;
  });
  return sections.sort().join(`\n${"-".repeat(80)}\n\n`);
}

function licenseOf(directory: string): { title: string; text: string } {
  const { name, version, license } = readManifest(directory);
  if (license === undefined) throw new Error(`Cannot bundle ${name}: it declares no license`);
  const read = (file: string) => readFileSync(join(directory, file), "utf8");
  const files = readdirSync(directory);
  const texts = files.filter((file) => /^licen[cs]e/i.test(file)).map(read);
  for (const [file, pattern] of Object.entries(textLocations[name] ?? {})) {
    texts.push(pattern.exec(read(file))?.[0] ?? "");
  }
  if (texts.length === 0 || texts.some((text) => text.trim() === "")) {
    throw new Error(
      `Cannot bundle ${name}: its license text is missing. Find the text in ${directory}, ` +
        "and add its location to textLocations in tools/release/src/licenses.ts.",
    );
  }
  const notices = files.filter((file) => /^notice/i.test(file)).map(read);
  return { title: `${name} ${version} (${license})`, text: [...texts, ...notices].join("\n") };
}
