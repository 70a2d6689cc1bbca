import { readFileSync } from "node:fs";
import { InvalidArgumentError } from "commander";
import type { TlsOptions } from "@sordini/security";
import { JaasSyntaxError, parseJaasEntries } from "@sordini/security/jaas";
import { readKeyMaterial, TlsConfigError, type SecuritySettings } from "@sordini/security/tls";
import { parseProperties, PropertiesError } from "@sordini/server/properties";
import { bootstrapAddresses, oneOf } from "../arguments.ts";
import { UserError } from "../errors.ts";
import { mechanisms } from "./options.ts";
import type { Settings } from "./settings.ts";

const protocols = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] as const;

/**
 * Reads the connection settings from the properties file of Kafka's Java client, and the stores
 * that it names. Other keys are ignored. Throws UserError for an invalid file.
 */
export async function readCommandConfig(file: string): Promise<Settings> {
  try {
    const properties = new ClientProperties(file);
    // As in Kafka, the protocol alone decides whether the TLS and SASL settings apply.
    const protocol = properties.parsed("security.protocol", oneOf(protocols)) ?? "PLAINTEXT";
    return {
      bootstrap: properties.parsed("bootstrap.servers", bootstrapAddresses),
      tls: protocol.endsWith("SSL") ? await tlsOf(properties) : undefined,
      ...(protocol.startsWith("SASL") ? loginOf(properties) : {}),
    };
  } catch (error) {
    const isInvalid = error instanceof TlsConfigError || error instanceof PropertiesError;
    throw isInvalid ? new UserError(error.message) : error;
  }
}

async function tlsOf(properties: ClientProperties): Promise<TlsOptions> {
  const verifyHostname = properties.optional("ssl.endpoint.identification.algorithm") !== "";
  return { ...(await readKeyMaterial(properties)), verifyHostname };
}

function loginOf(properties: ClientProperties): Settings {
  const mechanism = properties.parsed("sasl.mechanism", oneOf(mechanisms));
  if (mechanism === undefined) {
    throw new UserError(`${properties.file} needs sasl.mechanism, such as SCRAM-SHA-512`);
  }
  // Java obtains a token with a login class. Here it comes from the environment or from a file.
  if (mechanism === "oauthbearer") return { mechanism };
  const [entry] = properties.parsed("sasl.jaas.config", parseJaasEntries) ?? [];
  return {
    mechanism,
    user: entry?.options.get("username"),
    secret: entry?.options.get("password"),
  };
}

class ClientProperties implements SecuritySettings {
  readonly file: string;
  readonly #properties: ReadonlyMap<string, { readonly value: string; readonly source: string }>;

  constructor(file: string) {
    this.file = file;
    const properties = parseProperties(readFileSync(file, "utf8"), file);
    this.#properties = new Map(properties.map((property) => [property.key, property]));
  }

  optional(key: string): string | null {
    return this.#properties.get(key)?.value ?? null;
  }

  describe(key: string): string {
    return `${key} (${this.#properties.get(key)?.source ?? this.file})`;
  }

  /** The error does not quote the value, which may contain a password. */
  parsed<T>(key: string, parse: (text: string) => T): T | undefined {
    const value = this.optional(key);
    try {
      return value === null ? undefined : parse(value);
    } catch (error) {
      if (!(error instanceof InvalidArgumentError || error instanceof JaasSyntaxError)) throw error;
      throw new UserError(`${this.describe(key)} is invalid: ${error.message}`);
    }
  }
}
