import { ConfigError } from "../given-settings.ts";
import type { Property } from "../properties.ts";
import { type ConventionInput, type Convention, derived, readMountedFile } from "./convention.ts";

const secretsDirectory = "/etc/kafka/secrets";

/** Each variable names a file in `secretsDirectory`. The key receives its path or its contents. */
const rules = [
  { variable: "KAFKA_SSL_KEYSTORE_FILENAME", key: "ssl.keystore.location", use: "path" },
  { variable: "KAFKA_SSL_KEYSTORE_CREDENTIALS", key: "ssl.keystore.password", use: "contents" },
  { variable: "KAFKA_SSL_KEY_CREDENTIALS", key: "ssl.key.password", use: "contents" },
  { variable: "KAFKA_SSL_TRUSTSTORE_FILENAME", key: "ssl.truststore.location", use: "path" },
  { variable: "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", key: "ssl.truststore.password", use: "contents" },
] as const;

/**
 * The key store and the trust store of Apache's and Confluent's images. Those images read the
 * variables only if the name of a listener ends in SSL. Here they always apply.
 */
export const apacheStores: Convention = {
  variables: new RegExp(`^(${rules.map(({ variable }) => variable).join("|")})$`),
  translate: (input) => rules.flatMap((rule) => translateRule(rule, input)),
};

function translateRule(
  { variable, key, use }: (typeof rules)[number],
  input: ConventionInput,
): Property[] {
  const name = input.variables[variable];
  if (name === undefined) return [];
  const path = `${secretsDirectory}/${name}`;
  const description = `the file in ${secretsDirectory} that ${variable} names`;
  const value = use === "path" ? path : readMountedFile(input.files, { path, description });
  const direct = input.setting(key);
  if (direct?.origin === "environment" && direct.value !== value) {
    throw new ConfigError(`${variable} conflicts with ${direct.source}. Set only one of them.`);
  }
  return [derived(variable, { key, value })];
}
