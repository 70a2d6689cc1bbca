import { containerVariable, isInContainer } from "./container.ts";
import type { Property } from "./properties.ts";

/** Variables of the Kafka images that are not server settings. */
const notSettings =
  /^KAFKA_((\w+_)?OPTS|(JMX|LOG4J|TOOLS_LOG4J)_\w+|HOME|VERSION|ENABLE_KRAFT|VOLUME_DIR)$/;

/** These variables control the start script of Bitnami's image, or configure its client tools. */
const bitnamiScriptVariables = new Set([
  "KAFKA_CLIENT_LISTENER",
  "KAFKA_CLIENT_LISTENER_NAME",
  "KAFKA_CLIENT_SASL_MECHANISM",
  "KAFKA_MOUNTED_CONF_DIR",
  "KAFKA_SKIP_KRAFT_STORAGE_INIT",
]);

/** These variables configure the CLI, which may share its environment with a server. */
const cliVariables = new Set([
  "SORDINI_BOOTSTRAP",
  "SORDINI_PROFILE",
  "SORDINI_SASL_PASSWORD",
  "SORDINI_SASL_TOKEN",
  "SORDINI_TLS_KEY_PASSWORD",
]);

/** The variables whose options reach Kafka's JVM. A later one overrides an earlier one. */
const javaOptionVariables = [
  "JAVA_TOOL_OPTIONS",
  "JDK_JAVA_OPTIONS",
  "KAFKA_HEAP_OPTS",
  "KAFKA_JVM_PERFORMANCE_OPTS",
  "KAFKA_JMX_OPTS",
  "KAFKA_LOG4J_OPTS",
  "KAFKA_OPTS",
  "EXTRA_ARGS",
  "_JAVA_OPTIONS",
];

/** Bitnami's list of the initial voters, each as `id@host:port:directoryId` (KIP-853). */
const initialControllers = "KAFKA_INITIAL_CONTROLLERS";

/** The variables that hold the cluster id in the Apache, Confluent and Bitnami images. */
const clusterIds = new Set(["CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"]);

/** The variable that holds the log4j root level in the Kafka images. */
const log4jLevel = "KAFKA_LOG4J_ROOT_LOGLEVEL";
const logLevels: Readonly<Record<string, string>> = {
  TRACE: "debug",
  DEBUG: "debug",
  INFO: "info",
  WARN: "warn",
  ERROR: "error",
  FATAL: "error",
  OFF: "silent",
};

/**
 * Reads settings from the environment by the rules of the Kafka images: the prefix `KAFKA_` (or
 * Bitnami's `KAFKA_CFG_`) is removed, then `___` becomes `-`, `__` becomes `_` and `_` becomes `.`.
 * `SORDINI_X_Y` sets `sordini.x.y`. The images' variables for the cluster id and the log level map
 * to `sordini.cluster.id` and `sordini.log.level`.
 */
export function environmentProperties(
  environment: Readonly<Record<string, string | undefined>>,
): Property[] {
  const properties: Property[] = [];
  const names = Object.keys(environment).sort();
  // As in Bitnami's image, `KAFKA_CFG_X` takes precedence over `KAFKA_X`.
  const isBitnamiName = (name: string): boolean => name.startsWith("KAFKA_CFG_");
  for (const source of [
    ...names.filter((name) => !isBitnamiName(name)),
    ...names.filter(isBitnamiName),
  ]) {
    const text = environment[source];
    // Debezium's image has no prefix here. If this were ignored, each broker would form a cluster.
    const isZooKeeper = source === "ZOOKEEPER_CONNECT" && isInContainer(environment);
    const key = isZooKeeper ? "zookeeper.connect" : settingOf(source);
    if (key === null || text === undefined) continue;
    properties.push({ key, value: valueOf(source, text), origin: "environment", source });
  }
  const jaasFile = javaSystemProperty(environment, "java.security.auth.login.config");
  if (jaasFile === undefined) return properties;
  return [{ key: "sordini.sasl.jaas.file", ...jaasFile, origin: "environment" }, ...properties];
}

/** Returns the last `-DNAME=VALUE` among the options for Kafka's JVM, and its variable. */
export function javaSystemProperty(
  environment: Readonly<Record<string, string | undefined>>,
  name: string,
): Pick<Property, "value" | "source"> | undefined {
  const found = javaOptionVariables.flatMap((source) =>
    [...(environment[source] ?? "").matchAll(/-D([\w.]+)==?["']?([^\s"']+)/g)]
      .filter((option) => option[1] === name)
      .map(([, , value = ""]) => ({ value, source })),
  );
  return found.at(-1);
}

function valueOf(variable: string, text: string): string {
  if (variable === log4jLevel) return logLevels[text.toUpperCase()] ?? text;
  if (variable === initialControllers) return withoutDirectoryIds(text);
  // The Kafka images copy a value into a properties file, where a backslash continues a line.
  return text.replace(/\\\r?\n[ \t]*/g, "");
}

/** Converts Kafka's `id@host:port:directoryId,...` to the format of `controller.quorum.voters`. */
export function withoutDirectoryIds(controllers: string): string {
  return controllers.replace(/:[\w-]{22}(?=\s*(,|$))/g, "");
}

function settingOf(variable: string): string | null {
  if (clusterIds.has(variable)) return "sordini.cluster.id";
  if (variable === initialControllers) return "controller.quorum.voters";
  if (variable === log4jLevel) return "sordini.log.level";
  if (notSettings.test(variable) || variable === containerVariable) return null;
  if (bitnamiScriptVariables.has(variable)) return null;
  if (variable.startsWith("KAFKA_CFG_")) return toKey(variable.slice("KAFKA_CFG_".length));
  if (variable.startsWith("KAFKA_")) return toKey(variable.slice("KAFKA_".length));
  if (variable.startsWith("SORDINI_") && !cliVariables.has(variable)) return toKey(variable);
  return null;
}

/** As in Bitnami's image, the listeners SASL_SSL and SASL_PLAINTEXT keep their underscore. */
function toKey(rest: string): string {
  return rest
    .replace(/^LISTENER_NAME_SASL_(?=(SSL|PLAINTEXT)_)/, "$&_")
    .toLowerCase()
    .replace(/_{1,3}/g, (match) => (match.length === 1 ? "." : match.length === 2 ? "_" : "-"));
}
