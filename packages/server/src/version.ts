import { readFileSync } from "node:fs";

/** Returns the version of Sordini that is running, such as `1.0.0-rc.1`. */
export function sordiniVersion(): string {
  const manifest = readFileSync(new URL("../package.json", import.meta.url), "utf8");
  return (JSON.parse(manifest) as { readonly version: string }).version;
}
