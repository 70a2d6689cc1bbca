import { plaintextIdentity } from "@sordini/security";
import { beforeEach, expect, test } from "vitest";
import { ConnectionRegistry } from "../../src/connections/connection-registry.ts";
import { closedPlaintextMax, closedPlaintextMs } from "../../src/connections/limits.ts";

let nowMs: number;
let registry: ConnectionRegistry;
beforeEach(() => {
  nowMs = 1_000;
  registry = new ConnectionRegistry({ wallMs: () => nowMs });
});

function connect(clientId: string, { port = 1, isEncrypted = false } = {}) {
  const identity = { ...plaintextIdentity, isEncrypted };
  const address = `10.0.0.1:${port}`;
  const events = registry.add({ address, listener: "A", protocol: "kafka", identity });
  events.onClientId(clientId);
  return events;
}

test("a connection is last seen when its last request ends", () => {
  const connection = connect("a");
  connection.onIdle(false);
  nowMs = 2_000;
  expect(registry.describe()).toMatchObject([{ clientId: "a", isOpen: true, lastSeenMs: 2_000 }]);
  connection.onIdle(true);
  nowMs = 3_000;
  expect(registry.describe()).toMatchObject([{ lastSeenMs: 2_000 }]);
});

test("only plaintext clients are remembered, once each and for a limited time", () => {
  connect("secure", { isEncrypted: true }).onClosed();
  connect("job", { port: 1 }).onClosed();
  connect("job", { port: 2 }).onClosed();
  expect(registry.describe()).toMatchObject([{ address: "10.0.0.1:2", isOpen: false }]);
  nowMs += closedPlaintextMs + 1;
  expect(registry.describe()).toEqual([]);
});

test("a client that has reconnected in plaintext is listed once", () => {
  connect("job", { port: 1 }).onClosed();
  connect("job", { port: 2 });
  expect(registry.describe()).toMatchObject([{ isOpen: true }]);
});

test("the oldest closed connections are forgotten first", () => {
  for (let index = 0; index <= closedPlaintextMax; index++) connect(`${index}`).onClosed();
  expect(registry.count).toBe(closedPlaintextMax);
  expect(registry.describe()[0]?.clientId).toBe("1");
});
