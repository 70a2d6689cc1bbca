import { lookup } from "node:dns/promises";
import { isIPv4 } from "node:net";
import { hostname, networkInterfaces } from "node:os";

/** What the settings need to know about the machine, or container, on which the server runs. */
export interface Machine {
  /** Advertised by a listener that names no host. */
  readonly hostName: string;
  /** Whether a host name or an address is known to lead to this machine. */
  readonly isOwnHost: (host: string) => boolean;
}

/** This machine. `otherNames` are further host names that are known to lead to it. */
export function thisMachine(otherNames: readonly string[] = []): Machine {
  const hostName = hostname();
  const names = new Set([hostName, ...otherNames].map((name) => name.toLowerCase()));
  return {
    hostName,
    isOwnHost: (host) => isLoopback(host) || names.has(host.toLowerCase()) || isOwnAddress(host),
  };
}

/** Those of `hosts` that resolve only to this machine, as the name of a Compose service does. */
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
