import type { NetworkInterfaceInfo } from "node:os";
import { type Endpoint, formatEndpoint, parseEndpoint } from "@sordini/base";
import { StreamsError } from "../errors.ts";
import type { QueryListenerOptions } from "../types/app.ts";

export interface ListenerSettings extends Endpoint {
  readonly advertised: Endpoint | undefined;
  readonly timeoutMs: number;
}

const timeoutMsMax = 2 ** 31 - 1;

/** Validates the `queries` option, and fills in its defaults. */
export function listenerSettingsOf(options: QueryListenerOptions = {}): ListenerSettings {
  const { host = "127.0.0.1", port = 0, advertised, timeoutMs = 30_000 } = options;
  if (typeof host !== "string" || host === "") {
    throw invalid("host", "a host name or an IP address", host);
  }
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw invalid("port", "an integer from 0 to 65535", port);
  }
  if (!Number.isInteger(timeoutMs) || timeoutMs < 1 || timeoutMs > timeoutMsMax) {
    throw invalid("timeoutMs", `an integer from 1 to ${timeoutMsMax}`, timeoutMs);
  }
  const endpoint = advertised === undefined ? undefined : parseEndpoint(advertised);
  if (endpoint === null || (endpoint !== undefined && isWildcard(endpoint.host))) {
    throw invalid(
      "advertised",
      "the host:port at which other instances reach this one",
      advertised,
    );
  }
  return { host, port, advertised: endpoint, timeoutMs };
}

/**
 * Returns the address of a listener that has no `advertised` option. For a wildcard, that is the
 * machine's only external address, as in a container. Throws if there is a choice.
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

function invalid(option: string, expected: string, value: unknown): StreamsError {
  const message = `queries.${option} must be ${expected}, got ${JSON.stringify(value)}`;
  return new StreamsError("INVALID_OPTION", message);
}
