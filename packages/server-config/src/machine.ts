import { lookup } from "node:dns/promises";
import { isIPv4 } from "node:net";
import { hostname, networkInterfaces } from "node:os";

/** The properties of the machine or container that affect the configuration. */
export interface Machine {
  /** The host name that is advertised for a listener with an empty host. */
  readonly hostName: string;
  /** Whether a host name or an address is known to refer to this machine. */
  readonly isOwnHost: (host: string) => boolean;
  /** True in Sordini's image. */
  readonly isContainer?: boolean;
}

/** Describes this machine. `otherNames` are additional host names that resolve to it. */
export function thisMachine(otherNames: readonly string[] = []): Machine {
  const hostName = hostname();
  const names = new Set([hostName, ...otherNames].map((name) => name.toLowerCase()));
  return {
    hostName,
    isOwnHost: (host) => isLoopback(host) || names.has(host.toLowerCase()) || isOwnAddress(host),
  };
}

/** Returns the hosts that resolve only to this machine, such as its Compose service name. */
export async function namesOfThisMachine(hosts: readonly string[]): Promise<string[]> {
  const results = await Promise.allSettled(hosts.map((host) => lookup(host, { all: true })));
  return hosts.filter((_, index) => {
    const result = results[index];
    // A name that does not resolve may belong to a node that has not started yet.
    if (result?.status !== "fulfilled") return false;
    return result.value.every(({ address }) => isLoopback(address) || isOwnAddress(address));
  });
}

/** Whether `host` is localhost or a loopback address. It does not resolve names. */
export function isLoopback(host: string): boolean {
  if (host.toLowerCase() === "localhost" || host === "::1") return true;
  return isIPv4(host) && host.startsWith("127.");
}

/** Whether a listener that binds this host accepts connections on every interface. */
export function isWildcard(host: string): boolean {
  return host === "" || host === "0.0.0.0" || host === "::";
}

function isOwnAddress(address: string): boolean {
  const interfaces = Object.values(networkInterfaces()).flat();
  return interfaces.some((each) => each?.address === address);
}
