import type { NodeId } from "./types.ts";

/** A network address at which a listener can be reached. */
export interface Endpoint {
  /** A host name, or an IP address without brackets. */
  readonly host: string;
  readonly port: number;
}

/** A controller and the endpoint of its controller listener. */
export interface ControllerAddress extends Endpoint {
  readonly nodeId: NodeId;
}

/**
 * Compares host and port as text, without resolving names. Returns false if either is undefined.
 */
export function isSameEndpoint(a: Endpoint | undefined, b: Endpoint | undefined): boolean {
  return a !== undefined && b !== undefined && a.host === b.host && a.port === b.port;
}

/** Returns `host:port`, with brackets around an IPv6 address. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Returns true if the host is a name or IP address of up to 255 characters and the port is valid.
 */
export function isValidEndpoint({ host, port }: Endpoint): boolean {
  return /^[\w.:%-]{1,255}$/.test(host) && Number.isInteger(port) && port >= 1 && port <= 65_535;
}

/** Parses the format of `formatEndpoint`. Returns null if the text is not a valid endpoint. */
export function parseEndpoint(text: string): Endpoint | null {
  const match = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text);
  if (match === null) return null;
  const endpoint = { host: match[1] ?? match[2] ?? "", port: Number(match[3]) };
  return isValidEndpoint(endpoint) ? endpoint : null;
}

/** Returns a client's `host:port` without the port. An IPv6 address keeps any brackets. */
export function withoutPort(address: string): string {
  return address.slice(0, Math.max(0, address.lastIndexOf(":")));
}

/** Removes duplicates and undefined items, and preserves the order. */
export function distinctEndpoints<E extends Endpoint>(endpoints: readonly (E | undefined)[]): E[] {
  const distinct: E[] = [];
  for (const endpoint of endpoints) {
    if (endpoint === undefined) continue;
    if (!distinct.some((known) => isSameEndpoint(known, endpoint))) distinct.push(endpoint);
  }
  return distinct;
}

/** The name of the default inter-broker listener. The configuration may not use it. */
export const internalListenerName = "INTER.BROKER";

/** Checks whether a process is listening at a broker's address. */
export interface BrokerProbe {
  /**
   * Resolves to true only if the connection was refused, which means that the host is up but the
   * process is not. Any other outcome, including a timeout, resolves to false. It never rejects.
   */
  isRefused(endpoint: Endpoint): Promise<boolean>;
}

/** Resolves to true if all of a broker's addresses refuse connections. A slow one accepts them. */
export async function hasProcessEnded(
  probe: BrokerProbe,
  endpoints: readonly Endpoint[],
): Promise<boolean> {
  const results = await Promise.all(
    distinctEndpoints(endpoints).map((each) => probe.isRefused(each)),
  );
  return results.length > 0 && results.every((isRefused) => isRefused);
}
