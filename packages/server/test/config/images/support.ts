import { readFileSync } from "node:fs";
import { join } from "node:path";
import { containerVariable } from "../../../src/config/container.ts";
import type { Variables } from "../../../src/config/images/convention.ts";
import { applyImageConventions } from "../../../src/config/images/apply.ts";
import { type LoadedConfig, loadConfig } from "../../../src/config/load.ts";
import { parseProperties } from "../../../src/config/properties.ts";

const imageFile = join(import.meta.dirname, "../../../../../deploy/server.properties");

/** Loads the settings of a container of our image. `mounted` has the text of each file by path. */
export function loadInImage(
  variables: Variables,
  mounted: Readonly<Record<string, string>> = {},
): LoadedConfig {
  const files = {
    exists: (path: string) => path in mounted,
    read(path: string) {
      const text = mounted[path];
      if (text === undefined) throw Object.assign(new Error(path), { code: "ENOENT" });
      return text;
    },
  };
  const environment = { ...variables, [containerVariable]: "true" };
  const file = parseProperties(readFileSync(imageFile, "utf8"), "server.properties");
  return loadConfig(applyImageConventions({ file, environment, overrides: [], files }));
}

/** Returns the values that one listener uses for `keys`. */
export function valuesOn(
  { config }: LoadedConfig,
  listener: string,
  keys: readonly string[],
): (string | null)[] {
  return keys.map((key) => config.security.forListener(listener).optional(key));
}
