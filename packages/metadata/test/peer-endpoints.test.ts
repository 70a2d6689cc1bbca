import { expect, test } from "vitest";
import { decodeRecords } from "../src/codec.ts";
import { emptyImage } from "../src/image.ts";
import { peerEndpointOf, withPeerEndpoint } from "../src/peer-endpoints.ts";
import { replayAll } from "../src/replay.ts";

const clients = { listener: "CLIENTS", host: "a", port: 1 };
const replication = { listener: "REPLICATION", host: "a", port: 2 };
const sameAddress = { ...replication, listener: "PROXIED" };
const internal = { listener: "INTER.BROKER", host: "a", port: 3 };

test.for([clients, replication, sameAddress])("a registration names $listener", (served) => {
  const registered = withPeerEndpoint([clients, replication, sameAddress], served.listener);
  expect(peerEndpointOf(registered)).toEqual(served);
});

test("a registration names the default listener", () => {
  const registered = withPeerEndpoint([clients, internal], internal.listener);
  expect(peerEndpointOf(registered)).toEqual(internal);
});

// The fixtures in tools/compat have the default listener. 1.0.0-rc.2 wrote this entry with
// `inter.broker.listener.name=PLAINTEXT`.
const storedEntry =
  '[{"kind":"brokerRegistered","v":1,"brokerId":1,"brokerEpoch":1,' +
  '"incarnationId":"apXFjF5Nmw50YNpI3It22Q","directoryIds":["qaVcdPupX8Yf-27EYbC75Q"],' +
  '"endpoints":[{"listener":"PLAINTEXT","host":"127.0.0.1","port":10350}],"rack":null,' +
  '"hostId":"fixture","replicaDefaults":{"minInsyncReplicas":1,"isSynced":true},' +
  '"fenced":true,"inControlledShutdown":false,"supportedLevel":1}]';

test("a stored registration of 1.0.0-rc.2 opens, and names no listener for other brokers", () => {
  const records = decodeRecords(new TextEncoder().encode(storedEntry));
  const image = replayAll(emptyImage, records);
  const { endpoints } = image.brokers.get(1)!;
  expect(endpoints).toEqual([{ listener: "PLAINTEXT", host: "127.0.0.1", port: 10350 }]);
  expect(peerEndpointOf(endpoints)).toBeUndefined();
});
