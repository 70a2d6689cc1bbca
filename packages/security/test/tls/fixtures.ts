import { join } from "node:path";
import type { SecuritySettings } from "../../src/tls/index.ts";

/** Returns the path of a file that testdata/tls/generate.sh has written. */
export function fixture(name: string): string {
  return join(import.meta.dirname, "../../testdata/tls", name);
}

export function settingsOf(values: Readonly<Record<string, string>>): SecuritySettings {
  return { optional: (key) => values[key] ?? null, describe: (key) => key };
}
