import { joinBytes } from "@sordini/base";
import type { Sockets } from "@sordini/client/internal";
import {
  apis,
  decodeRequest,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  openRequest,
} from "@sordini/wire";

const lengthBytes = 4;
const negotiationVersion = 3;

/** The highest versions of Kafka 3.9. */
const maxVersions = new Map<number, number>([
  [apis.produce.key, 11],
  [apis.fetch.key, 17],
  [apis.listOffsets.key, 9],
  [apis.metadata.key, 12],
  [apis.offsetCommit.key, 9],
  [apis.offsetFetch.key, 9],
  [apis.initProducerId.key, 5],
  [apis.endTxn.key, 4],
  [apis.txnOffsetCommit.key, 4],
  [apis.consumerGroupHeartbeat.key, 0],
]);

/**
 * Makes the brokers look like Kafka 3 to the SDK: they have no private fields, no features and
 * lower versions. The SDK then uses classic groups and version 1 of transactions.
 */
export function asKafka3(sockets: Sockets, sessionMs: number): Sockets {
  return {
    connect(address, handlers) {
      let isNegotiated = false;
      const socket = sockets.connect(address, {
        ...handlers,
        onData(chunk) {
          // The first response is ApiVersions, which the listener writes in one piece.
          const bytes = isNegotiated ? chunk : downgrade(chunk);
          isNegotiated = true;
          handlers.onData(bytes);
        },
      });
      return {
        ...socket,
        write: (parts, onWritten) => socket.write(rewrite(parts, sessionMs), onWritten),
      };
    },
  };
}

function rewrite(parts: readonly Uint8Array[], sessionMs: number): readonly Uint8Array[] {
  const incoming = openRequest(joinBytes(parts).subarray(lengthBytes));
  const { header } = incoming;
  if (header.apiKey === apis.apiVersions.key) {
    const software = { clientSoftwareName: "another-client", clientSoftwareVersion: "1" };
    return encodeRequest(apis.apiVersions, header, software);
  }
  if (header.apiKey !== apis.joinGroup.key) return parts;
  // The SDK's own session timeout is longer than most runs, so no session would ever expire.
  const request = { ...decodeRequest(apis.joinGroup, incoming), sessionTimeoutMs: sessionMs };
  return encodeRequest(apis.joinGroup, header, request);
}

function downgrade(bytes: Uint8Array): Uint8Array {
  const frame = bytes.subarray(lengthBytes);
  const { correlationId, response } = decodeResponse(apis.apiVersions, negotiationVersion, frame);
  const apiKeys = response.apiKeys.map((each) => ({
    ...each,
    maxVersion: Math.min(each.maxVersion, maxVersions.get(each.apiKey) ?? Infinity),
  }));
  const header = { apiVersion: negotiationVersion, correlationId };
  return joinBytes(encodeResponse(apis.apiVersions, header, { errorCode: 0, apiKeys }));
}
