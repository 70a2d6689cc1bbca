import { isUuid, quoted } from "@sordini/base";
import type { Registration } from "@sordini/metadata";
import { endpointsMax, nameLengthMax, nodeIdMax, registeredDirectoriesMax } from "../limits.ts";

type Endpoint = Registration["endpoints"][number];

/**
 * Why nobody can be registered like that, or null. What a broker says of itself goes into the
 * metadata log, where every node reads it for as long as the cluster lives.
 */
export function validateRegistration(registration: Registration): string | null {
  const { brokerId, incarnationId, directoryIds, endpoints, rack } = registration;
  if (!isCount(brokerId) || brokerId > nodeIdMax) {
    return `a broker id is from 0 to ${nodeIdMax}, found ${brokerId}`;
  }
  if (!isUuid(incarnationId)) return `an incarnation is a uuid, found ${quoted(incarnationId)}`;
  if (directoryIds.length < 1 || directoryIds.length > registeredDirectoriesMax) {
    const range = `1 to ${registeredDirectoriesMax}`;
    return `a broker has ${range} log directories, found ${directoryIds.length}`;
  }
  const noUuid = directoryIds.find((directoryId) => !isUuid(directoryId));
  if (noUuid !== undefined) return `a directory id is a uuid, found ${quoted(noUuid)}`;
  if (new Set(directoryIds).size < directoryIds.length) return "a directory is named twice";
  if (endpoints.length > endpointsMax) {
    return `a broker has at most ${endpointsMax} endpoints, found ${endpoints.length}`;
  }
  const wrong = endpoints.find((endpoint) => !isEndpoint(endpoint));
  if (wrong !== undefined) {
    const found = quoted(`${wrong.listener}://${wrong.host}:${wrong.port}`);
    return `an endpoint is NAME://host:port, found ${found}`;
  }
  if (rack !== null && rack.length > nameLengthMax) {
    return `a rack has at most ${nameLengthMax} characters, found ${rack.length}`;
  }
  return validatePosition(registration);
}

/** -1 is "none" where the broker has no epoch yet. */
function validatePosition(registration: Registration): string | null {
  const { metadataOffset, previousBrokerEpoch, recordedBrokerEpoch } = registration;
  if (!isCount(metadataOffset)) return `a metadata offset is 0 or more, found ${metadataOffset}`;
  if (previousBrokerEpoch !== -1 && !isCount(previousBrokerEpoch)) {
    return `a broker epoch is 0 or more, or -1 for none, found ${previousBrokerEpoch}`;
  }
  if (isCount(recordedBrokerEpoch)) return null;
  return `a recorded broker epoch is 0 or more, found ${recordedBrokerEpoch}`;
}

function isEndpoint({ listener, host, port }: Endpoint): boolean {
  const isName = (text: string): boolean => text.length > 0 && text.length <= nameLengthMax;
  return isName(listener) && isName(host) && isCount(port) && port <= 65_535;
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
