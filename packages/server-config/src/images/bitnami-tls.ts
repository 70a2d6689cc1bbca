import { ConfigError } from "../given-settings.ts";
import type { Property } from "../properties.ts";
import { findConfigFile, mountedConfigDirectory } from "./bitnami-files.ts";
import { type ConventionInput, type Convention, derived, readMountedFile } from "./convention.ts";

/** What one value of `KAFKA_TLS_TYPE` means. */
interface StoreFormat {
  /** The files of the key store in `certs`. Each key receives the path or the contents of one. */
  readonly keyStore: readonly { name: string; key: string; use: "path" | "contents" }[];
  readonly trustStore: string;
  /** The keys that receive `KAFKA_CERTIFICATE_PASSWORD`. */
  readonly passwordKeys: readonly string[];
}

const formats: Readonly<Record<string, StoreFormat>> = {
  JKS: {
    keyStore: [{ name: "kafka.keystore.jks", key: "ssl.keystore.location", use: "path" }],
    trustStore: "kafka.truststore.jks",
    passwordKeys: ["ssl.key.password", "ssl.keystore.password", "ssl.truststore.password"],
  },
  PEM: {
    keyStore: [
      { name: "kafka.keystore.key", key: "ssl.keystore.key", use: "contents" },
      { name: "kafka.keystore.pem", key: "ssl.keystore.certificate.chain", use: "contents" },
    ],
    trustStore: "kafka.truststore.pem",
    passwordKeys: ["ssl.key.password"],
  },
};

const tlsVariables = /^KAFKA_(CERTIFICATE_PASSWORD|TLS_(TYPE|TRUSTSTORE_FILE|(\w+_)?CLIENT_AUTH))$/;

/** Bitnami's TLS settings. They apply if one of its variables or key stores exists. */
export const bitnamiTls: Convention = {
  variables: tlsVariables,
  translate(input) {
    const format = formatOf(input);
    const hasVariable = Object.keys(input.variables).some((name) => tlsVariables.test(name));
    const hasKeyStore = format.keyStore.some(({ name }) => findStore(input, name));
    if (!hasVariable && !hasKeyStore) return [];
    return [
      ...keyStoreOf(format, input),
      ...trustStoreOf(format, input),
      ...passwordsOf(format, input),
      ...clientAuthOf(input),
    ];
  },
};

function formatOf({ variables }: ConventionInput): StoreFormat {
  const type = variables["KAFKA_TLS_TYPE"] ?? "JKS";
  const format = formats[type.toUpperCase()];
  if (format !== undefined) return format;
  throw new ConfigError(`KAFKA_TLS_TYPE=${type} is not valid; allowed: JKS or PEM`);
}

function findStore(input: ConventionInput, name: string): string | undefined {
  return findConfigFile(input, `certs/${name}`);
}

function keyStoreOf({ keyStore }: StoreFormat, input: ConventionInput): Property[] {
  const { files, setting } = input;
  if (setting("ssl.keystore.location") || setting("ssl.keystore.key")) return [];
  const properties: Property[] = [];
  for (const { name, key, use } of keyStore) {
    const path = findStore(input, name);
    if (path === undefined) {
      // A TLS listener reports the missing file when it opens. Other nodes do not need the file.
      const value = `${mountedConfigDirectory(input)}/certs/${name}`;
      return [derived("Bitnami's default", { key: "ssl.keystore.location", value })];
    }
    const value = use === "path" ? path : readMountedFile(files, { path, description: path });
    properties.push(derived(path, { key, value }));
  }
  return properties;
}

function trustStoreOf({ trustStore }: StoreFormat, input: ConventionInput): Property[] {
  const { variables, setting } = input;
  const key = "ssl.truststore.location";
  const named = variables["KAFKA_TLS_TRUSTSTORE_FILE"];
  if (named !== undefined) return [derived("KAFKA_TLS_TRUSTSTORE_FILE", { key, value: named })];
  if (setting(key) || setting("ssl.truststore.certificates")) return [];
  const path = findStore(input, trustStore);
  return path === undefined ? [] : [derived(path, { key, value: path })];
}

function passwordsOf({ passwordKeys }: StoreFormat, { variables }: ConventionInput): Property[] {
  const value = variables["KAFKA_CERTIFICATE_PASSWORD"];
  if (value === undefined) return [];
  return passwordKeys.map((key) => derived("KAFKA_CERTIFICATE_PASSWORD", { key, value }));
}

/** Unlike Kafka, Bitnami's image requires a client certificate by default. */
function clientAuthOf({ variables, setting }: ConventionInput): Property[] {
  const key = "ssl.client.auth";
  const properties = setting(key) ? [] : [derived("Bitnami's default", { key, value: "required" })];
  for (const [variable, value = ""] of Object.entries(variables)) {
    const match = /^KAFKA_TLS_(?:(\w+)_)?CLIENT_AUTH$/.exec(variable);
    if (match === null) continue;
    const [, listener] = match;
    const prefix = listener === undefined ? "" : `listener.name.${listener.toLowerCase()}.`;
    properties.push(derived(variable, { key: prefix + key, value }));
  }
  return properties;
}
