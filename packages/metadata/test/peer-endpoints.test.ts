import { expect, test } from "vitest";
import { peerEndpointOf, withPeerEndpoint } from "../src/peer-endpoints.ts";

const clients = { listener: "CLIENTS", host: "a", port: 1 };
const replication = { listener: "REPLICATION", host: "a", port: 2 };
const sameAddress = { ...replication, listener: "PROXIED" };
const internal = { listener: "INTER.BROKER", host: "a", port: 3 };

test.for([clients, replication, sameAddress])("a registration names $listener", (served) => {
  const registered = withPeerEndpoint([clients, replication, sameAddress], served.listener);
  expect(peerEndpointOf(registered, "CLIENTS")).toEqual(served);
});

test("a registration names the default listener", () => {
  const registered = withPeerEndpoint([clients, internal], internal.listener);
  expect(peerEndpointOf(registered, "CLIENTS")).toEqual(internal);
});

test("a broker of 1.0.0-rc.2 with a configured listener is reached on the caller's", () => {
  expect(peerEndpointOf([replication, clients], "REPLICATION")).toEqual(replication);
  expect(peerEndpointOf([replication, clients], "OTHER")).toBeUndefined();
});
