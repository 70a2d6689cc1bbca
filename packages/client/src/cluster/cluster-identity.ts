import { formatEndpoint } from "@sordini/base";
import { ConnectError } from "@sordini/security";
import { SordiniError } from "../errors.ts";
import type { Address } from "../runtime/address.ts";

/** The reason why a connection that has reached another cluster is not used. */
export class OtherClusterError extends ConnectError {}

/**
 * Keeps a client on the cluster that it reached first. Its schema ids, producer ids and offsets
 * would mean something else in any other cluster (docs/design/sdk.md#one-cluster).
 */
export class ClusterIdentity {
  /** Empty until a broker has reported an id. */
  #id = "";
  readonly #bootstrap: readonly string[];
  /** The bootstrap addresses, and those of the brokers in the latest metadata. */
  #addresses: readonly string[];
  /** Why connections have failed, since one of them reached another cluster. */
  readonly #failures = new Map<string, ConnectError>();

  constructor(bootstrap: readonly Address[]) {
    this.#bootstrap = [...new Set(bootstrap.map(formatEndpoint))];
    this.#addresses = this.#bootstrap;
  }

  setAddresses(addresses: readonly Address[]): void {
    this.#addresses = addresses.map(formatEndpoint);
  }

  /** Adopts the first id that is not empty. Throws ConnectError for a different one. */
  check(clusterId: string | null): void {
    this.#id ||= clusterId ?? "";
    if (!clusterId || clusterId === this.#id) return;
    throw new OtherClusterError(null, `it belongs to cluster "${clusterId}", not "${this.#id}"`);
  }

  /** Records that the client's own cluster has responded. */
  onResponse(): void {
    if (this.#failures.size > 0) this.#failures.clear();
  }

  /**
   * Records a failed attempt to connect. Returns the client's final error if most bootstrap
   * addresses lead to another cluster, and no other address leads to its own.
   */
  onFailed(address: Address, reason: ConnectError): SordiniError | null {
    const failures = this.#failures;
    if (failures.size === 0 && !(reason instanceof OtherClusterError)) return null;
    failures.set(formatEndpoint(address), reason);
    if (!this.#addresses.every((each) => failures.has(each))) return null;
    const moved = this.#bootstrap.filter((each) => failures.get(each) instanceof OtherClusterError);
    if (2 * moved.length <= this.#bootstrap.length) return null;
    const first = moved[0] as string;
    return new SordiniError(
      "INCONSISTENT_CLUSTER_ID",
      `The cluster has been replaced (${first}: ${failures.get(first)?.message}). Restart the ` +
        "application, because this client's offsets and schema ids belong to the former cluster.",
    );
  }
}
