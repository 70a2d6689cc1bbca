import { ConfigError } from "../given-settings.ts";
import { parseProperties, type Property } from "../properties.ts";
import { mountedConfigDirectory } from "./bitnami-files.ts";
import { type ConventionInput, readMountedFile } from "./convention.ts";

// This module lists the paths at which Kafka's images take server settings. Whatever a user puts at
// one of them either applies or stops the start, so that no security setting is silently ignored.

/** The configuration file with which the image starts a server. */
export const imageConfigFile = "/mnt/shared/config/server.properties";

/** A file with the same text as this one has not been replaced by the user. */
export const defaultConfigFile = "/opt/sordini/image/default.properties";

/** In the image, each of these paths is missing or has a copy of `defaultConfigFile`. */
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
 * Returns the properties of a mounted file that apply in addition to those of `configFile`, which
 * the start command names. There are none if it names a file of the user's own. Throws ConfigError
 * if mounted files differ, because each of Kafka's images would choose another one.
 */
export function otherFileProperties(
  configFile: string,
  input: Pick<ConventionInput, "variables" | "files">,
): Property[] {
  const { files } = input;
  const textOf = (path: string) => readMountedFile(files, { path, description: path });
  const isReplaced = (path: string) => textOf(path) !== textOf(defaultConfigFile);
  if (configFile !== imageConfigFile && isReplaced(configFile)) return [];

  const refused = refusedPaths.find((path) => files.exists(path));
  if (refused !== undefined) {
    throw new ConfigError(
      `This image does not use ${refused}. Remove it, and use KAFKA_* variables or a start script.`,
    );
  }
  const bitnamiFile = `${mountedConfigDirectory(input)}/server.properties`;
  const paths = [imageConfigFile, bitnamiFile, ...otherConfigFiles];
  const [chosen, ...rest] = paths.filter((path) => files.exists(path) && isReplaced(path));
  if (chosen === undefined) return [];
  const different = rest.find((path) => textOf(path) !== textOf(chosen));
  if (different !== undefined) {
    throw new ConfigError(`${chosen} and ${different} have different settings. Keep only one.`);
  }
  return chosen === configFile ? [] : parseProperties(textOf(chosen), chosen);
}
