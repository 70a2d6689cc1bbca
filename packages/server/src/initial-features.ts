import { newestTransactionVersion, transactionVersionFeature } from "@sordini/metadata";
import { ServerError } from "@sordini/server-config/server-error";

/** The features that Kafka's storage tool accepts. */
const featureNames = [
  "eligible.leader.replicas.version",
  "group.version",
  "kraft.version",
  "metadata.version",
  "share.version",
  "streams.version",
  transactionVersionFeature,
];

/**
 * Reads the `NAME=LEVEL` arguments of `--feature` (KIP-1022). Only `transaction.version` can be
 * chosen, so there is a warning for each other level that the cluster will not have. Throws
 * ServerError for a malformed, unknown or repeated feature.
 */
export async function readInitialFeatures(
  features: readonly string[],
): Promise<{ transactionVersion: number | undefined; warnings: string[] }> {
  const levels = new Map<string, number>();
  const warnings: string[] = [];
  for (const text of features) {
    const { name, level } = parseFeature(text);
    if (levels.has(name)) throw new ServerError(`Feature ${name} was specified more than once.`);
    levels.set(name, level);
    const { checkFeatureUpdate } = await import("@sordini/kafka-listener");
    if (checkFeatureUpdate(name, level) === null) continue;
    warnings.push(`Ignoring --feature ${text}, because Sordini cannot change that feature.`);
  }
  return { transactionVersion: levels.get(transactionVersionFeature), warnings };
}

function parseFeature(text: string): { name: string; level: number } {
  const [, name, digits] = /^(\S+?)\s*=\s*(\d+)$/.exec(text.trim()) ?? [];
  if (name === undefined) {
    throw new ServerError(`Can't parse feature=level string ${text}: expected NAME=NUMBER.`);
  }
  if (!featureNames.includes(name)) {
    const supported = featureNames.join(", ");
    throw new ServerError(`Unsupported feature: ${name}. Supported features are: ${supported}`);
  }
  const level = Number(digits);
  if (name === transactionVersionFeature && level > newestTransactionVersion) {
    throw new ServerError(`${name} has no level ${level}. Use 0 to ${newestTransactionVersion}.`);
  }
  return { name, level };
}
