import { anonymousPrincipal, withoutPort } from "@sordini/base";

// The headers of a relay stream name the user on whose behalf a broker opens it
// (docs/design/requests.md#http).

/** The user on whose behalf a broker calls. */
export interface Delegation {
  readonly principal: string;
  /** The user's `host:port`, as the calling broker saw it. */
  readonly address: string;
  /** The listener of the calling broker at which the user authenticated. */
  readonly listener: string;
  readonly clientId: string;
}

/** The header that names the user. */
export const delegationHeader = "sordini-delegation";
/** The header with a secret of the called broker, which only the nodes of its cluster know. */
export const delegationTokenHeader = "sordini-delegation-token";

/** Returns the value of `delegationHeader`. */
export function encodeDelegation({ principal, address, listener, clientId }: Delegation): string {
  const fields = [principal, address, listener, clientId];
  return Buffer.from(JSON.stringify(fields)).toString("base64url");
}

/** Parses the value of `delegationHeader`. Returns null if it is malformed. */
export function decodeDelegation(value: string): Delegation | null {
  let fields: unknown;
  try {
    fields = JSON.parse(Buffer.from(value, "base64url").toString());
  } catch {
    return null;
  }
  if (!Array.isArray(fields) || fields.length < 4) return null;
  if (fields.some((field) => typeof field !== "string")) return null;
  const [principal, address, listener, clientId] = fields as [string, string, string, string];
  if (principal === "" || address === "") return null;
  return { principal, address, listener, clientId };
}

/**
 * Returns the key under which a user's calls share the limits of a connection between brokers.
 * Anonymous users are told apart by their host.
 */
export function portionKeyOf({ principal, address }: Delegation): string {
  return principal === anonymousPrincipal ? `${principal} ${withoutPort(address)}` : principal;
}
