import { type Api, apis, plainRequestBytesMax, restoreRecords } from "@sordini/wire";
import type { Response, VersionRange } from "./request.ts";

type Announced = Response<typeof apis.apiVersions>;

/** What a broker supports, according to its ApiVersions response. */
export class Capabilities {
  /** Whether the broker knows Sordini's private fields and APIs (docs/design/sdk.md#protocol). */
  readonly isSordini: boolean;
  /** Empty on Kafka, and on a listener that requires a login. */
  readonly clusterId: string;
  /** `socket.request.max.bytes`, or Infinity if the broker does not announce it, like Kafka. */
  readonly requestBytesMax: number;
  readonly #versions: ReadonlyMap<number, Announced["apiKeys"][number]>;
  readonly #features: Announced["finalizedFeatures"];

  constructor(announced: Announced) {
    const { isSordini = false, clusterId = "", apiKeys, finalizedFeatures } = announced;
    this.requestBytesMax = announced.requestBytesMax || Infinity;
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

  /** Returns why the broker would close the connection for a request of this size, or null. */
  checkSize({ key, name }: Api, sizeBytes: number): string | null {
    const hasBatches = key === apis.produce.key || key === restoreRecords.key;
    if (this.isSordini && !hasBatches && sizeBytes > plainRequestBytesMax) {
      return (
        `The ${name} request has ${sizeBytes} bytes, but may have at most ` +
        `${plainRequestBytesMax}. Send less at a time.`
      );
    }
    if (sizeBytes <= this.requestBytesMax) return null;
    return (
      `The ${name} request has ${sizeBytes} bytes, but the broker's socket.request.max.bytes is ` +
      `${this.requestBytesMax}. Send less at a time, or raise that setting and restart the brokers.`
    );
  }

  /** Returns the finalized level of a feature such as `transaction.version`, or 0 (KIP-584). */
  featureLevel(name: string): number {
    return this.#features.find((feature) => feature.name === name)?.maxVersionLevel ?? 0;
  }
}
