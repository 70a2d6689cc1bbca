import { ConfigError } from "../given-settings.ts";
import { parseProperties, type Property } from "../properties.ts";
import { mountedConfigDirectory } from "./bitnami-files.ts";
import { type ConventionInput, readMountedFile } from "./convention.ts";

// This module lists the paths at which Kafka's images take server settings. Whatever a user puts at
// one of them either applies or stops the start, so that no security setting is silently ignored.

/** The configuration file with which the image starts a server. */
export const imageConfigFile = "/mnt/shared/config/server.properties";

/** A copy of what the image has in `imageConfigFile` unless the user replaces it. */
export const defaultConfigFile = "/opt/sordini/image/default.properties";

/** In the image, each of these paths is missing or is a link to `imageConfigFile`. */
const otherConfigFiles = [
  "/opt/kafka/config/server.properties",
  "/opt/kafka/config/kraft/server.properties",
  "/opt/bitnami/kafka/config/server.properties",
  "/etc/kafka/docker/server.properties",
  "/etc/kafka/kafka.properties",
  "/etc/kafka/server.properties",
];

/** Bitnami's image runs the scripts in the first path, and Confluent's renders the second. */
const refusedPaths = [
  "/docker-entrypoint-initdb.d",
  "/etc/confluent/docker/kafka.properties.template",
];

/**
 * Returns the properties of a file that the user has put at another path than `imageConfigFile`.
 * Throws ConfigError if files differ, because each of Kafka's images would choose another one.
 */
export function otherFileProperties(
  input: Pick<ConventionInput, "variables" | "files">,
): Property[] {
  const { files } = input;
  const refused = refusedPaths.find((path) => files.exists(path));
  if (refused !== undefined) {
    throw new ConfigError(
      `This image does not use ${refused}. Remove it, and use KAFKA_* variables or a start script.`,
    );
  }
  const textOf = (path: string) => readMountedFile(files, { path, description: path });
  const others = [`${mountedConfigDirectory(input)}/server.properties`, ...otherConfigFiles].filter(
    (path) => files.exists(path) && files.realPath(path) !== files.realPath(imageConfigFile),
  );
  const [chosen] = others;
  if (chosen === undefined) return [];
  const isReplaced = textOf(imageConfigFile) !== textOf(defaultConfigFile);
  const [first = chosen, ...rest] = isReplaced ? [imageConfigFile, ...others] : others;
  const different = rest.find((path) => textOf(path) !== textOf(first));
  if (different !== undefined) {
    throw new ConfigError(`${first} and ${different} have different settings. Keep only one.`);
  }
  return parseProperties(textOf(chosen), chosen);
}
