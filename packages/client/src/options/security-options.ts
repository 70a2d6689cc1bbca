import { type ClientSecurity, ConnectError } from "@sordini/security";
import * as is from "./option-schemas.ts";
import { checkOptionNames, checkTypes, formatValue, invalid } from "./options.ts";
import type { ClientOptions } from "../types/client.ts";
import type { SchemaRegistryOptions } from "../types/schema-registry.ts";
import type { SaslOptions, TlsOptions } from "../types/security.ts";

// Validates the `tls` and `sasl` options. Unlike other options, a value that may be a secret is
// never quoted in an error.

/** Throws INVALID_CONFIG if `tls` or `sasl` is invalid. */
export function securityOf({ tls, sasl }: Pick<ClientOptions, "tls" | "sasl">): ClientSecurity {
  if (sasl !== undefined) checkSasl(sasl);
  if (typeof tls === "function") return { tls: () => checkTls(callTls(tls)), sasl };
  if (tls !== undefined && typeof tls !== "boolean") checkTls(tls);
  return { tls, sasl };
}

/** A function that throws, perhaps because a file is being replaced, is called again later. */
function callTls(tls: () => TlsOptions): TlsOptions {
  try {
    return tls();
  } catch (error) {
    const reason = error instanceof Error ? error.message : "the function threw";
    const message = `the client could not get its TLS settings (${reason})`;
    throw new ConnectError("secretUnavailable", message);
  }
}

/** Throws INVALID_CONFIG if the option `schemaRegistry` is invalid. */
export function checkRegistryOptions(options: SchemaRegistryOptions): void {
  if (!isObject(options))
    throw invalid(`schemaRegistry must be an object { url }, got ${typeOf(options)}`);
  checkOptionNames(options, { subject: "schemaRegistry", known: ["url", "auth", "tls"] });
  const { url, auth, tls } = options;
  if (!URL.canParse(url) || !/^https?:\/\//.test(url)) {
    throw invalid("schemaRegistry.url must be a URL that starts with http:// or https://");
  }
  if (tls !== undefined) {
    if (new URL(url).protocol !== "https:")
      throw invalid("schemaRegistry.tls needs a URL with https://");
    checkTls(tls);
  }
  if (auth === undefined) return;
  if (!isObject(auth))
    throw invalid("schemaRegistry.auth must be { username, password } or { token }");
  const subject = "schemaRegistry.auth";
  if ("token" in auth) {
    checkOptionNames(auth, { subject, known: ["token", "logicalCluster", "identityPoolId"] });
    for (const name of ["logicalCluster", "identityPoolId"] as const) {
      const id: unknown = auth[name];
      if (id === undefined || (typeof id === "string" && /^[ -~]+$/.test(id))) continue;
      throw invalid(`${subject}.${name} must be an id in ASCII, got ${formatValue(id)}`);
    }
    return checkSecret(auth.token, "schemaRegistry.auth.token");
  }
  const known = ["username", "password"];
  checkOptionNames(auth, { subject, known, required: known });
  checkTypes(auth, { username: is.string });
  checkSecret(auth.password, "schemaRegistry.auth.password");
}

const tlsOptionNames: readonly (keyof TlsOptions)[] = [
  "ca",
  "cert",
  "key",
  "passphrase",
  "servername",
  "verifyHostname",
];

function checkTls(tls: TlsOptions): TlsOptions {
  if (!isObject(tls) || "then" in tls) {
    const allowed = "true, an object such as { ca }, or a function that returns such an object";
    throw invalid(`tls must be ${allowed}, got ${isObject(tls) ? "a promise" : typeOf(tls)}`);
  }
  checkOptionNames(tls, { subject: "tls", known: tlsOptionNames });
  checkTypes(tls, { servername: is.string, verifyHostname: is.boolean });
  const { ca, cert, key, passphrase } = tls;
  if (ca !== undefined) for (const each of [ca].flat()) checkPem(each, "ca");
  if (cert !== undefined) checkPem(cert, "cert");
  if (key !== undefined) checkPem(key, "key");
  if ((cert === undefined) !== (key === undefined)) {
    throw invalid("tls.cert and tls.key must be passed together");
  }
  if (passphrase !== undefined && typeof passphrase !== "string") {
    throw invalid(`tls.passphrase must be a string, got ${typeOf(passphrase)}`);
  }
  return tls;
}

function checkPem(value: unknown, name: "ca" | "cert" | "key"): void {
  if (typeof value !== "string" && !(value instanceof Uint8Array)) {
    throw invalid(`tls.${name} must be a string or a Buffer, got ${typeOf(value)}`);
  }
  const text = typeof value === "string" ? value : new TextDecoder().decode(value);
  const label = name === "key" ? "PRIVATE KEY" : "CERTIFICATE";
  if (text.includes(`${label}-----`)) return;
  if (typeof value === "string" && value !== "" && !value.includes("\n")) {
    throw invalid(
      `tls.${name} must be the contents of a PEM file, not its path. Pass readFileSync(path).`,
    );
  }
  throw invalid(`tls.${name} must be in PEM format, but it has no "BEGIN ${label}" block`);
}

const mechanisms: readonly SaslOptions["mechanism"][] = [
  "plain",
  "scram-sha-256",
  "scram-sha-512",
  "oauthbearer",
];

function checkSasl(sasl: SaslOptions): void {
  if (!isObject(sasl)) {
    throw invalid(`sasl must be an object { mechanism, username, password }, got ${typeOf(sasl)}`);
  }
  checkMechanism(sasl.mechanism);
  const subject = `sasl with the mechanism "${sasl.mechanism}"`;
  if (sasl.mechanism === "oauthbearer") {
    const required = ["mechanism", "token"];
    checkOptionNames(sasl, { subject, known: [...required, "extensions"], required });
    if (sasl.extensions !== undefined) checkExtensions(sasl.extensions);
    return checkSecret(sasl.token, "sasl.token");
  }
  const known = ["mechanism", "username", "password"];
  checkOptionNames(sasl, { subject, known, required: known });
  checkTypes(sasl, { username: is.string });
  if (sasl.username === "") throw invalid("sasl.username must not be empty");
  checkSecret(sasl.password, "sasl.password");
}

/** The syntax is that of RFC 7628, section 3.1. */
function checkExtensions(extensions: unknown): void {
  if (!isObject(extensions)) {
    throw invalid(`sasl.extensions must be an object, got ${typeOf(extensions)}`);
  }
  for (const [name, value] of Object.entries(extensions)) {
    if (!/^[A-Za-z]+$/.test(name) || name === "auth") {
      const given = formatValue(name);
      throw invalid(`A name in sasl.extensions must be letters other than "auth", got ${given}`);
    }
    if (typeof value !== "string" || !/^[ -~]+$/.test(value)) {
      throw invalid(`sasl.extensions.${name} must be a string of printable ASCII characters`);
    }
  }
}

function checkMechanism(given: unknown): void {
  if (mechanisms.some((mechanism) => mechanism === given)) return;
  const normalized = String(given).toLowerCase().replaceAll("_", "-");
  const meant = mechanisms.find((mechanism) => mechanism === normalized);
  const hint = meant === undefined ? "" : ` (did you mean "${meant}"?)`;
  const allowed = mechanisms.map(formatValue).join(", ");
  throw invalid(`sasl.mechanism must be one of ${allowed}, got ${formatValue(given)}${hint}`);
}

function checkSecret(value: unknown, name: string): void {
  if (value === "") throw invalid(`${name} must not be empty`);
  if (typeof value === "string" || typeof value === "function") return;
  throw invalid(`${name} must be a string or a function, got ${typeOf(value)}`);
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function typeOf(value: unknown): string {
  if (value === null) return "null";
  return Array.isArray(value) ? "an array" : `a value of type ${typeof value}`;
}
