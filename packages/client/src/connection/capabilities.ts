import type { Api, apis } from "@sordini/wire";
import type { Response, VersionRange } from "./request.ts";

type Announced = Response<typeof apis.apiVersions>;

/** What a broker supports, according to its ApiVersions response. */
export class Capabilities {
  /** Whether the broker knows Sordini's private fields and APIs (docs/design/sdk.md#protocol). */
  readonly isSordini: boolean;
  /** Empty on Kafka, and on a listener that requires a login. */
  readonly clusterId: string;
  readonly #versions: ReadonlyMap<number, Announced["apiKeys"][number]>;
  readonly #features: Announced["finalizedFeatures"];

  constructor({ isSordini = false, clusterId = "", apiKeys, finalizedFeatures }: Announced) {
    this.isSordini = isSordini;
    this.clusterId = clusterId;
    this.#versions = new Map(apiKeys.map((each) => [each.apiKey, each]));
    this.#features = finalizedFeatures;
  }

  /** Returns the highest version in `range` that both sides know, or null if there is none. */
  versionOf({ key, versions }: Api, range: VersionRange = {}): number | null {
    const announced = this.#versions.get(key);
    if (announced === undefined) return null;
    const highest = Math.min(versions[1], announced.maxVersion, range.maxVersion ?? Infinity);
    const lowest = Math.max(versions[0], announced.minVersion, range.minVersion ?? 0);
    return highest >= lowest ? highest : null;
  }

  /** Returns the finalized level of a feature such as `transaction.version`, or 0 (KIP-584). */
  featureLevel(name: string): number {
    return this.#features.find((feature) => feature.name === name)?.maxVersionLevel ?? 0;
  }
}
