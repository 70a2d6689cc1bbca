import { api } from "../api.ts";
import { array, bool, int16, int32, int64, privateField, string } from "../schema.ts";

export const apiVersions = api({
  key: 18,
  name: "ApiVersions",
  versions: [0, 5],
  flexibleSince: 3,
  request: {
    clientSoftwareName: string({ since: 3 }),
    clientSoftwareVersion: string({ since: 3 }),
    clusterId: string({ since: 5, nullable: true, default: null }),
    nodeId: int32({ since: 5, default: -1 }),
  },
  response: {
    errorCode: int16(),
    apiKeys: array({ apiKey: int16(), minVersion: int16(), maxVersion: int16() }),
    throttleTimeMs: int32({ since: 1 }),
    supportedFeatures: array(
      { name: string(), minVersion: int16(), maxVersion: int16() },
      { since: 3, tag: 0 },
    ),
    finalizedFeaturesEpoch: int64({ since: 3, tag: 1, default: -1 }),
    finalizedFeatures: array(
      { name: string(), maxVersionLevel: int16(), minVersionLevel: int16() },
      { since: 3, tag: 2 },
    ),
    zkMigrationReady: bool({ since: 3, tag: 3 }),
    /** Confirms that the connection carries private fields and APIs from now on. */
    isSordini: privateField(1, bool()),
    /** It saves the SDK a Metadata request. It is empty until the client has logged in. */
    clusterId: privateField(2, string()),
    /** The broker's `socket.request.max.bytes`, so that the SDK sends no larger request. */
    requestBytesMax: privateField(3, int32()),
  },
});
