import type { Millis } from "@sordini/base";
import { type SaslMechanism, saslMechanisms, type ScramMechanism } from "@sordini/model";
import { readTextFileSync, TextError } from "@sordini/platform/text";
import type { SaslOptions } from "../client-options.ts";
import { listOf, type SecuritySettings } from "../settings.ts";
import { type JaasEntry, JaasSyntaxError, parseJaasEntries, parseJaasFile } from "./jaas.ts";
import { nodeTokenSource } from "./node-token.ts";

/** The SASL settings are invalid. The message names the setting and contains no secret. */
export class SaslConfigError extends Error {
  override readonly name = "SaslConfigError";
}

/** A listener's name, and the settings that apply to it or to one of its mechanisms. */
export interface ListenerSettings {
  readonly listener: string;
  readonly settingsOf: (mechanism?: SaslMechanism) => SecuritySettings;
}

/** The validated SASL settings of one listener. */
export interface SaslSettings {
  readonly listener: string;
  readonly mechanisms: readonly MechanismSettings[];
  /** `connections.max.reauth.ms`, or Infinity. */
  readonly lifetimeMsMax: Millis;
  /** `connection.failed.authentication.delay.ms`. */
  readonly failureDelayMs: Millis;
}

export type MechanismSettings =
  | {
      readonly mechanism: "PLAIN";
      /** The password of each `user_NAME` option in the JAAS configuration. */
      readonly passwords: ReadonlyMap<string, string>;
      readonly nodeSecret: NodeSecret | null;
    }
  | { readonly mechanism: ScramMechanism; readonly nodeSecret: NodeSecret | null }
  | TokenSettings;

/** The `username` and `password` options of a JAAS entry, with which nodes log in to each other. */
export interface NodeSecret {
  readonly username: string;
  readonly password: string;
}

export interface TokenSettings {
  readonly mechanism: "OAUTHBEARER";
  /** Null if any issuer is valid. */
  readonly issuer: string | null;
  /** Empty if any audience is valid. */
  readonly audiences: readonly string[];
  readonly subjectClaim: string;
  readonly clockSkewSeconds: number;
  /** Null for Kafka's unsecured validator, which accepts unsigned tokens (KIP-255). */
  readonly keySet: KeySetSettings | null;
  /** The values that a claim must contain. Only the unsecured validator has this option. */
  readonly scope?: { readonly claim: string; readonly required: readonly string[] };
}

export interface KeySetSettings {
  readonly url: URL;
  /** The options of the listener's OAUTHBEARER login module. */
  readonly jaasOptions: JaasEntry["options"];
  /** Names the setting in messages. The URL is never shown, because it may contain a secret. */
  readonly source: string;
  readonly refreshMs: Millis;
  /** At the start, the delay after a failed download doubles until it exceeds the maximum. */
  readonly backoffMs: Millis;
  readonly backoffMsMax: Millis;
}

export interface SaslListenerOptions {
  /** Whether the node's own secret is accepted. */
  readonly servesNodes: boolean;
  /** Default: those of `sasl.enabled.mechanisms`. */
  readonly enabled?: EnabledMechanisms | undefined;
}

export interface EnabledMechanisms {
  readonly mechanisms: readonly SaslMechanism[];
  /** Names the setting that has enabled them, for error messages. */
  readonly source: string;
  /**
   * The listener whose settings are read instead of this one's. The passwords in its JAAS
   * configuration count only if it has enabled PLAIN itself.
   */
  readonly inheritedFrom?: string | undefined;
}

/** Reads a listener's settings and its JAAS file. Throws SaslConfigError. */
export function readSaslSettings(
  source: ListenerSettings,
  { servesNodes, enabled }: SaslListenerOptions,
): SaslSettings {
  const settings = source.settingsOf();
  const enabledBy = enabled?.source ?? settings.describe("sasl.enabled.mechanisms");
  const names = enabled?.mechanisms ?? enabledMechanisms(settings);
  const mechanisms = names.flatMap((mechanism): MechanismSettings | [] => {
    if (mechanism === "OAUTHBEARER") return readTokenSettings(source, enabledBy) ?? [];
    const entries = jaasEntriesOf(source, mechanism);
    const nodeSecret = servesNodes ? nodeSecretIn(entries) : null;
    if (mechanism !== "PLAIN") return { mechanism, nodeSecret };
    const hasPasswords =
      enabled?.inheritedFrom === undefined || enabledMechanisms(settings).includes("PLAIN");
    return { mechanism, nodeSecret, passwords: passwordsIn(hasPasswords ? entries : []) };
  });
  // Kafka allows a limit for each mechanism. The strictest one applies to the whole listener.
  const lifetimesMs = mechanisms
    .map(({ mechanism }) =>
      Number(source.settingsOf(mechanism).optional("connections.max.reauth.ms")),
    )
    .filter((lifetimeMs) => lifetimeMs > 0);
  return {
    listener: source.listener,
    mechanisms,
    lifetimeMsMax: Math.min(...lifetimesMs),
    failureDelayMs: Number(settings.optional("connection.failed.authentication.delay.ms")),
  };
}

/**
 * Returns the options with which this node logs in to a listener of another node. If the setting
 * for the mechanism is absent, the first enabled mechanism with a secret is used. Throws
 * SaslConfigError.
 *
 * @param onlyIfEnabled Ignores that setting if the listener does not enable its mechanism. PLAIN
 *   reveals the password, so as a fallback it uses only that of a PlainLoginModule entry.
 */
export function nodeSaslOptions(
  source: ListenerSettings,
  target: "broker" | "controller",
  { onlyIfEnabled = false } = {},
): SaslOptions {
  const settings = source.settingsOf();
  const key = `sasl.mechanism.${target === "broker" ? "inter.broker" : "controller"}.protocol`;
  const allowed = onlyIfEnabled ? enabledMechanisms(settings) : saslMechanisms;
  const chosen = allowed.find((each) => each === settings.optional(key)?.toUpperCase());
  if (chosen === "OAUTHBEARER") {
    const entry = serverEntries(source, chosen).find(({ module }) => module === tokenModule);
    const token = nodeTokenSource(source.settingsOf(chosen), entry?.options ?? new Map());
    if (token !== null) return { mechanism: "oauthbearer", token };
    throw new SaslConfigError(
      `${settings.describe(key)} is OAUTHBEARER, but this node cannot obtain a token: set ` +
        "sasl.oauthbearer.token.endpoint.url, and the JAAS options clientId and clientSecret.",
    );
  }
  const candidates = (chosen === undefined ? enabledMechanisms(settings) : [chosen]).filter(
    (each) => each !== "OAUTHBEARER",
  );
  for (const mechanism of candidates) {
    const isPlainFallback = onlyIfEnabled && chosen === undefined && mechanism === "PLAIN";
    const secret = nodeSecretIn(
      jaasEntriesOf(source, mechanism).filter(
        ({ module }) => !isPlainFallback || module === plainModule,
      ),
    );
    if (secret !== null) return { mechanism: clientNames[mechanism], ...secret };
  }
  const [example = "SCRAM-SHA-256"] = candidates;
  throw new SaslConfigError(
    `This node has no credentials to log in to other nodes on the listener ${source.listener}: ` +
      `set sasl.jaas.config to ${moduleOf(example)} required username="NAME" password="SECRET";`,
  );
}

const clientNames = {
  PLAIN: "plain",
  "SCRAM-SHA-256": "scram-sha-256",
  "SCRAM-SHA-512": "scram-sha-512",
} as const;

function enabledMechanisms(settings: SecuritySettings): SaslMechanism[] {
  const names = listOf(settings.optional("sasl.enabled.mechanisms")?.toUpperCase() ?? "");
  return [...new Set(names)].flatMap((name) => saslMechanisms.filter((each) => each === name));
}

type PasswordMechanism = keyof typeof clientNames;

const plainModule = "org.apache.kafka.common.security.plain.PlainLoginModule";
const scramModule = "org.apache.kafka.common.security.scram.ScramLoginModule";
const tokenModule = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";

function moduleOf(mechanism: PasswordMechanism): string {
  return mechanism === "PLAIN" ? plainModule : scramModule;
}

/**
 * Returns the PLAIN and SCRAM entries for a mechanism, with those of its own module first. Kafka
 * ignores a `sasl.jaas.config` without the mechanism's prefix, so here it is only the last resort.
 */
function jaasEntriesOf(source: ListenerSettings, mechanism: PasswordMechanism): JaasEntry[] {
  const own = serverEntries(source, mechanism);
  const entries = own.length > 0 ? own : inlineEntries(source.settingsOf(mechanism));
  const modules = new Set([moduleOf(mechanism), plainModule, scramModule]);
  return [...modules].flatMap((module) => entries.filter((entry) => entry.module === module));
}

/** Returns the entries that Kafka uses: those of the mechanism's own setting, or of the file. */
function serverEntries(
  source: ListenerSettings,
  mechanism: SaslMechanism,
  { needsSection } = { needsSection: true },
): JaasEntry[] {
  const key = "sasl.jaas.config";
  const [settings, shared] = [source.settingsOf(mechanism), source.settingsOf()];
  const isOwn = settings.describe(key) !== shared.describe(key);
  return isOwn ? inlineEntries(settings) : fileEntries(settings, source.listener, needsSection);
}

function inlineEntries(settings: SecuritySettings): JaasEntry[] {
  const text = settings.optional("sasl.jaas.config") ?? "";
  if (text.trim() === "") return [];
  const source = settings.describe("sasl.jaas.config");
  const entries = withSyntaxAdvice(source, () => parseJaasEntries(text));
  const supported = [plainModule, scramModule, tokenModule];
  if (entries.some(({ module }) => supported.includes(module))) return entries;
  throw new SaslConfigError(`${source} must name the login module ${supported.join(" or ")}.`);
}

function fileEntries(
  settings: SecuritySettings,
  listener: string,
  needsSection: boolean,
): JaasEntry[] {
  const path = settings.optional("sordini.sasl.jaas.file") ?? "";
  if (path === "") return [];
  const source = `The JAAS file ${path}`;
  let text: string;
  try {
    text = readTextFileSync(path);
  } catch (error) {
    if (error instanceof TextError) throw new SaslConfigError(`The JAAS file ${error.message}`);
    const { code } = error as NodeJS.ErrnoException;
    const setting = settings.describe("sordini.sasl.jaas.file");
    throw new SaslConfigError(`${source} cannot be read (${code}): check ${setting}.`);
  }
  const sections = withSyntaxAdvice(source, () => parseJaasFile(text));
  const ownSection = `${listener.toLowerCase()}.KafkaServer`;
  const entries = sections.get(ownSection) ?? sections.get("KafkaServer");
  if (entries !== undefined || !needsSection) return entries ?? [];
  throw new SaslConfigError(`${source} needs a section named KafkaServer or ${ownSection}.`);
}

/** Calls `parse`, and turns a syntax error into a SaslConfigError that names `source`. */
function withSyntaxAdvice<T>(source: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof JaasSyntaxError)) throw error;
    throw new SaslConfigError(`${source} is not valid JAAS syntax: ${error.message}.`);
  }
}

function nodeSecretIn(entries: readonly JaasEntry[]): NodeSecret | null {
  for (const { options } of entries) {
    const username = options.get("username") ?? "";
    const password = options.get("password") ?? "";
    if (username !== "" && password !== "") return { username, password };
  }
  return null;
}

function passwordsIn(entries: readonly JaasEntry[]): Map<string, string> {
  const passwords = new Map<string, string>();
  // The entries are reversed because the first one with a name takes precedence, as in Kafka.
  for (const { module, options } of entries.toReversed()) {
    if (module !== plainModule) continue;
    for (const [option, password] of options) {
      if (option.startsWith("user_")) passwords.set(option.slice("user_".length), password);
    }
  }
  return passwords;
}

/**
 * Without keys, Kafka's default validator accepts unsigned tokens. Sordini does so only if the
 * settings ask for that by name (S8). Otherwise this returns null, which disables the mechanism.
 */
function readTokenSettings(source: ListenerSettings, enabledBy: string): TokenSettings | null {
  const settings = source.settingsOf("OAUTHBEARER");
  const handler = settings.optional("sasl.server.callback.handler.class") ?? "";
  const needsKeys =
    settings.optional("sasl.oauthbearer.jwks.endpoint.url") !== null ||
    handler.endsWith(".OAuthBearerValidatorCallbackHandler");
  const entries = needsKeys ? [] : serverEntries(source, "OAUTHBEARER");
  if (entries.length === 0) return signedTokenSettings(source, enabledBy);
  const options = entries.find(({ module }) => module === tokenModule)?.options;
  if (options === undefined) return null;
  const isUnsecured =
    handler.endsWith(".OAuthBearerUnsecuredValidatorCallbackHandler") ||
    [...options.keys()].some((name) => name.startsWith("unsecured"));
  return isUnsecured ? unsignedTokenSettings(options) : null;
}

function unsignedTokenSettings(options: JaasEntry["options"]): TokenSettings {
  const option = (name: string) => options.get(`unsecuredValidator${name}`)?.trim() ?? "";
  return {
    mechanism: "OAUTHBEARER",
    keySet: null,
    issuer: null,
    audiences: [],
    subjectClaim: option("PrincipalClaimName") || "sub",
    clockSkewSeconds: (Number(option("AllowableClockSkewMs")) || 0) / 1_000,
    scope: {
      claim: option("ScopeClaimName") || "scope",
      required: option("RequiredScope").match(/\S+/g) ?? [],
    },
  };
}

function signedTokenSettings(listener: ListenerSettings, enabledBy: string): TokenSettings {
  const settings = listener.settingsOf("OAUTHBEARER");
  const number = (name: string) => Number(settings.optional(`sasl.oauthbearer.${name}`));
  const required = (name: string): string => {
    const value = settings.optional(`sasl.oauthbearer.${name}`) ?? "";
    if (listOf(value).length > 0) return value;
    throw new SaslConfigError(
      `OAUTHBEARER requires sasl.oauthbearer.${name}: set it, or change ${enabledBy}.`,
    );
  };
  const expected = (claim: string): string | null => {
    const key = `sasl.oauthbearer.expected.${claim}`;
    const optOutKey = `sasl.oauthbearer.allow.unverified.${claim}`;
    const value = settings.optional(key) ?? "";
    if (listOf(value).length > 0) return value;
    if (settings.optional(optOutKey)?.toLowerCase() === "true") return null;
    throw new SaslConfigError(
      `OAUTHBEARER requires ${key}: set it, or change ${enabledBy}. To accept the tokens of ` +
        `any ${claim}, which is unsafe, set ${optOutKey}=true.`,
    );
  };
  const source = settings.describe("sasl.oauthbearer.jwks.endpoint.url");
  const url = keySetUrlOf(required("jwks.endpoint.url"), source);
  const entries =
    url.protocol === "https:"
      ? serverEntries(listener, "OAUTHBEARER", { needsSection: false })
      : [];
  return {
    mechanism: "OAUTHBEARER",
    keySet: {
      url,
      jaasOptions: entries.find(({ module }) => module === tokenModule)?.options ?? new Map(),
      source,
      refreshMs: number("jwks.endpoint.refresh.ms"),
      backoffMs: number("jwks.endpoint.retry.backoff.ms"),
      backoffMsMax: number("jwks.endpoint.retry.backoff.max.ms"),
    },
    // Without these two, a token that the provider issued for another service would be valid.
    issuer: expected("issuer"),
    audiences: listOf(expected("audience")),
    subjectClaim: required("sub.claim.name"),
    clockSkewSeconds: number("clock.skew.seconds"),
  };
}

function keySetUrlOf(text: string, source: string): URL {
  const url = URL.parse(text);
  const isSupported = url !== null && ["https:", "http:", "file:"].includes(url.protocol);
  if (isSupported && url.username === "" && url.password === "") return url;
  throw new SaslConfigError(`${source} must be an https:, http: or file: URL without a password.`);
}
