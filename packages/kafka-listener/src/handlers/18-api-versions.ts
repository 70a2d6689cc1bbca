import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { featuresAt } from "../translate/features.ts";
import { type Context, type Handler, handler } from "./handler.ts";

/**
 * ApiVersions v0-4: which APIs this listener has, in which versions, computed from its handlers,
 * and (v3+) the supported and finalized features.
 *
 * One that is too high is answered, too, in the form of v0 (KIP-511), by `unsupportedVersion`:
 * such a request cannot be read.
 */
export const apiVersions = handler({
  api: apis.apiVersions,
  versions: [0, 4],
  handle({ clientSoftwareName, clientSoftwareVersion }, { version, handlers, broker }) {
    const isNamed = [clientSoftwareName, clientSoftwareVersion].every((name) => named.test(name));
    if (version >= 3 && !isNamed) return { errorCode: errorCode("INVALID_REQUEST"), apiKeys: [] };
    return { errorCode: 0, apiKeys: announcedBy(handlers), ...featuresOf(broker) };
  },
});

/** KIP-511. Some clients fall back to v0 when they are refused for it. */
const named = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;

function announcedBy(handlers: Context["handlers"]) {
  const all = [...handlers.values()].sort((a, b) => a.api.key - b.api.key);
  return all.map(({ api, versions, announced = versions }) => {
    const [minVersion, maxVersion] = announced;
    return { apiKey: api.key, minVersion, maxVersion };
  });
}

function featuresOf({ metadata }: Context["broker"]) {
  const features = featuresAt(metadata.metadataVersion);
  return {
    supportedFeatures: features.map(({ name, minVersion, maxVersion }) => {
      return { name, minVersion, maxVersion };
    }),
    finalizedFeaturesEpoch: metadata.metadataOffset,
    finalizedFeatures: features.map(({ name, finalized }) => {
      return { name, minVersionLevel: finalized, maxVersionLevel: finalized };
    }),
  };
}

/** To a client that knows newer versions than we do: by this it learns ours. */
export function unsupportedVersion({ api, versions: [minVersion, maxVersion] }: Handler) {
  const apiKeys = [{ apiKey: api.key, minVersion, maxVersion }];
  return { errorCode: errorCode("UNSUPPORTED_VERSION"), apiKeys };
}
