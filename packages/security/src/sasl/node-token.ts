import { fileURLToPath } from "node:url";
import { readLimited, readTextFile } from "@sordini/platform/text";
import type { SecuritySettings } from "../settings.ts";
import type { JaasEntry } from "./jaas.ts";
import { keySetBytesMax } from "./limits.ts";
import { isSuccess, requestProvider } from "./provider-request.ts";

type Options = JaasEntry["options"];
type TokenSource = () => string | Promise<string>;

/**
 * Returns the source of the tokens with which this node logs in to other nodes, or null if the
 * settings name none. As in Kafka, a token comes from a file, from the client credentials grant
 * (KIP-768), or from the `unsecuredLogin` options of the JAAS entry (KIP-255).
 */
export function nodeTokenSource(settings: SecuritySettings, options: Options): TokenSource | null {
  const setting = (name: string) => settings.optional(`sasl.oauthbearer.${name}`);
  const url = URL.parse(setting("token.endpoint.url") ?? "");
  if (url?.protocol === "file:") return async () => (await readTextFile(fileURLToPath(url))).trim();
  const id = setting("client.credentials.client.id") ?? options.get("clientId");
  const secret = setting("client.credentials.client.secret") ?? options.get("clientSecret");
  if (url !== null && id !== undefined && secret !== undefined) {
    const scope = setting("scope") ?? options.get("scope");
    return cached(() => requestToken(url, { id, secret, scope }, options));
  }
  return [...options.keys()].some((name) => claimOption.test(name))
    ? () => unsignedToken(options)
    : null;
}

interface Grant {
  readonly token: string;
  readonly lifetimeMs: number;
}

/** Reuses a token for half of its lifetime, and for all of it while the provider is down. */
function cached(request: () => Promise<Grant>): TokenSource {
  let last: (Grant & { readonly receivedMs: number }) | null = null;
  const tokenWithin = (fraction: number): string | null =>
    last !== null && performance.now() - last.receivedMs < fraction * last.lifetimeMs
      ? last.token
      : null;
  return async () => {
    const fresh = tokenWithin(0.5);
    if (fresh !== null) return fresh;
    try {
      last = { ...(await request()), receivedMs: performance.now() };
      return last.token;
    } catch (error) {
      const valid = tokenWithin(1);
      if (valid === null) throw error;
      return valid;
    }
  };
}

/** Performs the grant of RFC 6749, section 4.4. No error quotes the response. */
async function requestToken(
  url: URL,
  client: { readonly id: string; readonly secret: string; readonly scope: string | undefined },
  jaasOptions: Options,
): Promise<Grant> {
  const body = new URLSearchParams({ grant_type: "client_credentials" });
  if (client.scope !== undefined) body.set("scope", client.scope);
  const credentials = Buffer.from(`${client.id}:${client.secret}`).toString("base64");
  const headers = {
    authorization: `Basic ${credentials}`,
    "content-type": "application/x-www-form-urlencoded",
  };
  const response = await requestProvider(url, { jaasOptions, headers, body: body.toString() });
  const bytes = await readLimited(response, "the token endpoint's response", keySetBytesMax);
  const parse = () => JSON.parse(bytes.toString()) as Record<string, unknown> | null;
  const grant = await Promise.try(parse).catch(() => null);
  if (!isSuccess(response) || typeof grant?.access_token !== "string") {
    throw new Error(`the token endpoint sent no access token (HTTP status ${response.statusCode})`);
  }
  return { token: grant.access_token, lifetimeMs: 1_000 * (Number(grant.expires_in) || 0) };
}

const claimOption = /^unsecuredLogin(String|Number|List)Claim_(.+)$/;

function unsignedToken(options: Options): string {
  const claims = new Map<string, unknown>();
  for (const [option, value] of options) {
    const [, type, name = ""] = claimOption.exec(option) ?? [];
    if (type === "String") claims.set(name, value);
    if (type === "Number") claims.set(name, Number(value));
    // The first character of a list is its separator.
    if (type === "List") claims.set(name, value.slice(1).split(value.charAt(0)));
  }
  const iat = Math.floor(Date.now() / 1_000);
  const exp = iat + Number(options.get("unsecuredLoginLifetimeSeconds") ?? 3_600);
  const encode = (part: object) => Buffer.from(JSON.stringify(part)).toString("base64url");
  return `${encode({ alg: "none" })}.${encode({ ...Object.fromEntries(claims), iat, exp })}.`;
}
