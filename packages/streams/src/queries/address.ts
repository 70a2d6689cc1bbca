import type { NetworkInterfaceInfo } from "node:os";
import { type Endpoint, formatEndpoint, parseEndpoint } from "@sordini/base";
import { StreamsError } from "../errors.ts";
import type { QueryListenerOptions } from "../types/app.ts";

export interface ListenerSettings extends Endpoint {
  readonly advertised: Endpoint | null;
  readonly timeoutMs: number;
}

/** Fills in the defaults of the `queries` option, which `start` has validated. */
export function listenerSettingsOf(options: QueryListenerOptions = {}): ListenerSettings {
  const { host = "127.0.0.1", port = 0, advertised = "", timeoutMs = 30_000 } = options;
  return { host, port, advertised: parseAdvertised(advertised), timeoutMs };
}

/** Returns null unless the text is a `host:port` to which another instance can connect. */
export function parseAdvertised(text: string): Endpoint | null {
  const endpoint = parseEndpoint(text);
  return endpoint === null || isWildcard(endpoint.host) ? null : endpoint;
}

/**
 * Returns the address of a listener that has no `advertised` option. For a wildcard, that is the
 * machine's only external address, as in a container. Throws if there are several.
 */
export function reachableEndpoint(
  bound: Endpoint,
  interfaces: () => readonly Pick<NetworkInterfaceInfo, "address" | "family" | "internal">[],
): Endpoint {
  if (!isWildcard(bound.host)) return bound;
  const external = interfaces().filter(
    ({ address, internal }) => !internal && !/^(fe80:|169\.254\.)/.test(address),
  );
  const ipv4 = external.filter(({ family }) => family === "IPv4");
  // A listener on "::" accepts IPv4 too.
  const hosts = (bound.host === "::" && ipv4.length === 0 ? external : ipv4).map(
    ({ address }) => address,
  );
  if (hosts.length <= 1) return { host: hosts[0] ?? "127.0.0.1", port: bound.port };
  throw new StreamsError(
    "INVALID_OPTION",
    `Queries are served on ${formatEndpoint(bound)}, and this machine has several addresses: ` +
      `${hosts.join(", ")}. Set queries.host to the one that other instances can reach, or set ` +
      "queries.port and queries.advertised.",
  );
}

export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || host.startsWith("127.");
}

function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}
