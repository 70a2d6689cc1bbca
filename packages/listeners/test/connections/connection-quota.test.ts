import { expect, test } from "vitest";
import { ConnectionQuota, type ConnectionSlot } from "../../src/connections/connection-quota.ts";

/** A quota of four connections, three per address. */
class TestQuota {
  nowMs = 0;
  readonly evicted: string[] = [];
  readonly warnings: unknown[] = [];
  readonly quota: ConnectionQuota;

  constructor() {
    const silent = (): void => undefined;
    const warn = (message: string, fields: unknown): void =>
      void this.warnings.push([message, fields]);
    const log = { debug: silent, info: silent, warn, error: silent };
    const limits = {
      connectionsMax: 4,
      connectionsPerAddressMax: 3,
      limitNames: { connectionsMax: "total", connectionsPerAddressMax: "per address" },
    };
    this.quota = new ConnectionQuota(limits, log, () => this.nowMs);
  }

  connect(name: string, address: string): ConnectionSlot | null {
    return this.quota.admit({ host: address, close: () => this.evicted.push(name) });
  }
}

test("a full quota without idle connections rejects new ones, and logs that once", () => {
  const server = new TestQuota();
  for (const name of ["a", "b", "c"]) server.connect(name, "greedy")?.onIdle(false);
  const good = server.connect("good", "friend");
  good?.onIdle(false);
  server.nowMs = 60_000;
  expect(server.connect("d", "greedy")).toBeNull();
  expect(server.connect("e", "another")).toBeNull();
  expect(server.warnings).toEqual([
    [
      "Rejected a connection because a connection limit was reached",
      { address: "greedy", limit: "per address", value: 3 },
    ],
  ]);
  good?.release();
  good?.release(); // The second call does nothing.
  expect(server.quota.count).toBe(3);
  expect(server.connect("f", "another")).not.toBeNull();
});

test("a new connection replaces the longest idle one, but never a recent one", () => {
  const server = new TestQuota();
  server.connect("a", "greedy");
  server.nowMs = 1000;
  server.connect("b", "greedy")?.onIdle(false);
  const later = server.connect("c", "greedy");
  server.connect("d", "another");
  expect(server.connect("e", "friend")).toBeNull(); // None has been idle long enough.
  server.nowMs = 5000;
  expect(server.connect("e", "friend")).not.toBeNull();
  later?.onIdle(false);
  server.nowMs = 5100;
  later?.onIdle(true); // Its idle time starts again.
  expect(server.connect("f", "friend")).not.toBeNull();
  expect(server.evicted).toEqual(["a", "d"]);
});

test("an address at its limit loses one of its own idle connections", () => {
  const server = new TestQuota();
  server.connect("old", "friend");
  server.nowMs = 10;
  for (const name of ["a", "b", "c"]) server.connect(name, "greedy");
  server.nowMs = 5000;
  expect(server.connect("d", "greedy")).not.toBeNull();
  expect(server.evicted).toEqual(["a"]);
});

test("changed limits apply only to new connections", () => {
  const server = new TestQuota();
  for (const name of ["a", "b", "c", "d"]) server.connect(name, name)?.onIdle(false);
  server.quota.setLimits({ connectionsMax: 5, connectionsPerAddressMax: 1 });
  expect(server.connect("e", "a")).toBeNull();
  expect(server.connect("e", "e")).not.toBeNull();
  server.quota.setLimits({ connectionsMax: 2, connectionsPerAddressMax: 1 });
  expect(server.connect("f", "f")).toBeNull();
  expect(server.evicted).toEqual([]);
  expect(server.quota.count).toBe(5);
});
