import type { ConventionInput } from "./convention.ts";

/** Returns the directory in which Bitnami's image expects mounted configuration files. */
export function mountedConfigDirectory({ variables }: Pick<ConventionInput, "variables">): string {
  return variables["KAFKA_MOUNTED_CONF_DIR"] || "/bitnami/kafka/config";
}

/**
 * Returns the path of a file in one of Bitnami's two configuration directories, or undefined. That
 * image copies the first directory over the second, so the first takes precedence.
 */
export function findConfigFile(
  input: Pick<ConventionInput, "variables" | "files">,
  name: string,
): string | undefined {
  return [mountedConfigDirectory(input), "/opt/bitnami/kafka/config"]
    .map((directory) => `${directory}/${name}`)
    .find((path) => input.files.exists(path));
}
