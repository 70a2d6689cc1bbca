import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { containerVariable } from "../../src/container.ts";
import type { Variables } from "../../src/images/convention.ts";
import { applyImageConventions } from "../../src/images/apply.ts";
import { defaultConfigFile, imageConfigFile } from "../../src/images/config-files.ts";
import { type LoadedConfig, loadConfig } from "../../src/load.ts";
import { thisMachine } from "../../src/machine.ts";
import { parseProperties } from "../../src/properties.ts";

const imageFile = join(import.meta.dirname, "../../../../deploy/server.properties");

/**
 * Loads the settings of a container of our image. `mounted` has the text of each file by path. The
 * server starts with the image's own file, unless `configFile` names a mounted one.
 */
export function loadInImage(
  variables: Variables,
  mounted: Readonly<Record<string, string>> = {},
  configFile = imageConfigFile,
): LoadedConfig {
  const defaults = readFileSync(imageFile, "utf8");
  const texts: typeof mounted = {
    [imageConfigFile]: defaults,
    [defaultConfigFile]: defaults,
    "/opt/kafka/config/server.properties": defaults,
    ...mounted,
  };
  const files = {
    exists: (path: string) => path in texts,
    read(path: string) {
      const text = texts[posix.resolve(path)];
      if (text === undefined) throw Object.assign(new Error(path), { code: "ENOENT" });
      return text;
    },
  };
  const environment = { ...variables, [containerVariable]: "true" };
  const file = parseProperties(files.read(configFile), configFile);
  const properties = applyImageConventions({ configFile, file, environment, overrides: [], files });
  return loadConfig(properties, { ...thisMachine(), isContainer: true });
}

/** Returns the values that one listener uses for `keys`. */
export function valuesOn(
  { config }: LoadedConfig,
  listener: string,
  keys: readonly string[],
): (string | null)[] {
  return keys.map((key) => config.security.forListener(listener).optional(key));
}
