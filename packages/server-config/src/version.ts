import { readFileSync } from "node:fs";

// This is read once, because an upgrade may replace the file while the old code is still running.
const manifest = readFileSync(new URL("../package.json", import.meta.url), "utf8");
const { version } = JSON.parse(manifest) as { readonly version: string };

/** Returns the version of Sordini that is running, such as `1.0.0`. */
export function sordiniVersion(): string {
  return version;
}
