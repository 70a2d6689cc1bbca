import { errorCode } from "@sordini/base";
import type { ClusterDescription } from "@sordini/broker";
import { orClose } from "../translate/outcome.ts";
import { apis } from "@sordini/wire";
import { featuresAt } from "../translate/features.ts";
import { type Context, type Handler, handler } from "./handler.ts";

/**
 * ApiVersions v0-4 lists the APIs and versions of all handlers, and since v3 the supported and
 * finalized features. A request with a newer version cannot be decoded; it gets the v0 response of
 * `unsupportedVersion` (KIP-511).
 */
export const apiVersions = handler({
  api: apis.apiVersions,
  versions: [0, 4],
  operations: ["describeCluster"],
  async handle({ clientSoftwareName, clientSoftwareVersion }, context) {
    const { version, handlers, broker } = context;
    const isValid = [clientSoftwareName, clientSoftwareVersion].every((name) =>
      validName.test(name),
    );
    if (version >= 3 && !isValid) return { errorCode: errorCode("INVALID_REQUEST"), apiKeys: [] };
    const cluster = orClose(await broker.describeCluster(null, context));
    return { errorCode: 0, apiKeys: announcedBy(handlers), ...featuresOf(cluster) };
  },
});

/** A valid software name or version (KIP-511). Some clients fall back to v0 if it is refused. */
const validName = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;

function announcedBy(handlers: Context["handlers"]) {
  return [...handlers.values()].map(({ api, versions, announced = versions }) => {
    const [minVersion, maxVersion] = announced;
    return { apiKey: api.key, minVersion, maxVersion };
  });
}

function featuresOf({ metadataVersion, metadataOffset }: ClusterDescription) {
  const features = featuresAt(metadataVersion);
  return {
    supportedFeatures: features.map(({ name, minVersion, maxVersion }) => {
      return { name, minVersion, maxVersion };
    }),
    finalizedFeaturesEpoch: metadataOffset,
    finalizedFeatures: features.map(({ name, finalized }) => {
      return { name, minVersionLevel: finalized, maxVersionLevel: finalized };
    }),
  };
}

/** Returns the response that tells a newer client which versions of ApiVersions exist here. */
export function unsupportedVersion({ api, versions: [minVersion, maxVersion] }: Handler) {
  const apiKeys = [{ apiKey: api.key, minVersion, maxVersion }];
  return { errorCode: errorCode("UNSUPPORTED_VERSION"), apiKeys };
}
