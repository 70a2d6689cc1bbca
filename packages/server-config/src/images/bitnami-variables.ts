import { type MountedFiles, readMountedFile, type Variables } from "./convention.ts";

/** The older names that Bitnami's image still accepts, and their current names. */
const currentNames: Readonly<Record<string, string>> = {
  KAFKA_BROKER_USER: "KAFKA_CLIENT_USERS",
  KAFKA_BROKER_PASSWORD: "KAFKA_CLIENT_PASSWORDS",
  KAFKA_LOGS_DIRS: "KAFKA_CFG_LOG_DIRS",
  KAFKA_MAX_MESSAGE_BYTES: "KAFKA_CFG_MESSAGE_MAX_BYTES",
  KAFKA_SEGMENT_BYTES: "KAFKA_CFG_LOG_SEGMENT_BYTES",
};

/** The variables whose value may instead be in the file that `NAME_FILE` names. */
const readableFromFile: readonly RegExp[] = [
  /^KAFKA_CFG_\w+$/,
  /^KAFKA_(KRAFT_)?CLUSTER_ID$/,
  /^KAFKA_(INITIAL_CONTROLLERS|OPTS)$/,
  /^KAFKA_CLIENT_(USERS|PASSWORDS)$/,
  /^KAFKA_(INTER_BROKER|CONTROLLER)_(USER|PASSWORD)$/,
  /^KAFKA_(CERTIFICATE_PASSWORD|TLS_TYPE|TLS_CLIENT_AUTH|TLS_TRUSTSTORE_FILE)$/,
];

/**
 * Replaces each older name by the current one, and each `NAME_FILE` by `NAME` with the contents of
 * the file. Bitnami's image skips a file that it cannot read, and then uses its default password.
 * This function throws ConfigError instead.
 */
export function resolveBitnamiVariables(variables: Variables, files: MountedFiles): Variables {
  const resolved = { ...variables };
  for (const [name, value] of Object.entries(variables)) {
    const currentName = currentNames[name];
    const nameInFile = /^\w+(?=_FILE$)/.exec(name)?.[0];
    if (currentName !== undefined) {
      delete resolved[name];
      if (value) resolved[currentName] ||= value;
    } else if (nameInFile && readableFromFile.some((pattern) => pattern.test(nameInFile))) {
      delete resolved[name];
      const description = `the file that ${name} names`;
      if (value) resolved[nameInFile] = readMountedFile(files, { path: value, description });
    }
  }
  return resolved;
}
