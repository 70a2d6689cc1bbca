import { lookup } from "node:dns/promises";
import type { LogSink } from "@sordini/base";
import { parseAddress } from "@sordini/metadata";

/** The connection limits of single addresses, from `max.connections.per.ip.overrides`. */
export class AddressLimits {
  readonly #log: LogSink;
  #overrides: ReadonlyMap<string, number> = new Map();
  /** The addresses of each host in `#overrides`. A host name has none until it is resolved. */
  #addresses = new Map<string, readonly (string | null)[]>();

  constructor(log: LogSink) {
    this.#log = log;
  }

  /** Returns the limit of an IP address, or undefined if it has none of its own. */
  limitOf(address: string): number | undefined {
    if (this.#overrides.size === 0) return undefined;
    const bits = parseAddress(address);
    for (const [host, limit] of this.#overrides) {
      if (this.#addresses.get(host)?.includes(bits)) return limit;
    }
    return undefined;
  }

  /** Replaces the limits. Resolves when the new host names have been looked up; never rejects. */
  async set(overrides: ReadonlyMap<string, number>): Promise<void> {
    this.#overrides = overrides;
    this.#addresses = new Map([...this.#addresses].filter(([host]) => overrides.has(host)));
    const names: string[] = [];
    for (const host of overrides.keys()) {
      if (this.#addresses.has(host)) continue;
      const bits = parseAddress(host);
      this.#addresses.set(host, bits === null ? [] : [bits]);
      if (bits === null) names.push(host);
    }
    // Lookups run one at a time, because they share a thread pool with the disk.
    for (const name of names) this.#addresses.set(name, await this.#lookUp(name));
  }

  async #lookUp(host: string): Promise<(string | null)[]> {
    try {
      return (await lookup(host, { all: true })).map(({ address }) => parseAddress(address));
    } catch (error) {
      const fields = { host, reason: (error as Error).message };
      this.#log.warn("Cannot resolve a host in max.connections.per.ip.overrides", fields);
      return [];
    }
  }
}
