import { describe, expect, test } from "vitest";
import { BrokerLeases } from "../src/sessions/broker-leases.ts";
import { VirtualTime } from "./virtual-time.ts";

function setUp() {
  const time = new VirtualTime();
  const start = time.monotonicMs();
  const expired: string[] = [];
  const leases = new BrokerLeases({
    nodeId: 100,
    onIsolated: () => undefined,
    clock: time,
    timers: time.process(),
    sessionTimeoutMs: 3_000,
    disconnectGraceMs: 100,
    onExpired: (brokerId, { reason }) => {
      expired.push(`${brokerId} ${reason} at ${time.monotonicMs() - start}`);
    },
  });
  return { time, leases, expired };
}

describe("broker leases", () => {
  test("a lease expires after the session timeout or the disconnect grace period", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.renew(2, 11);
    await time.runFor(1_000);
    leases.disconnected(2);
    await time.runFor(5_000);
    expect(expired).toEqual(["2 disconnected at 1100", "1 silent at 3000"]);
  });

  test("a broker that reconnects in time keeps its lease", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.disconnected(1);
    await time.runFor(99);
    leases.renew(1, 10);
    await time.runFor(2_500);
    expect(expired).toEqual([]);
  });

  test("a broker gets longer to reconnect if the controller closed its connection", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.renew(2, 11);
    leases.expectReconnects();
    leases.disconnected(1);
    leases.disconnected(2);
    await time.runFor(1_000);
    leases.renew(2, 11);
    await time.runFor(1_200);
    leases.disconnected(2);
    await time.runFor(1_000);
    expect(expired).toEqual(["1 disconnected at 2000", "2 disconnected at 2300"]);
  });

  test("a disconnect never extends a lease", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    await time.runFor(2_950);
    leases.disconnected(1);
    await time.runFor(200);
    expect(expired).toEqual(["1 disconnected at 3000"]);
  });

  test("the time during which the controller was stalled does not count (B40)", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    await time.runFor(1_000);
    time.stall(60_000);
    await time.runFor(1_900);
    expect(expired).toEqual([]);
    await time.runFor(400);
    expect(expired).toHaveLength(1);
  });

  test("leases are extended for a limited time while most brokers are silent (I76)", async () => {
    const { time, leases, expired } = setUp();
    for (const id of [1, 2]) leases.renew(id, id);
    await time.runFor(20_000);
    expect(expired).toEqual(["1 silent at 15000", "2 silent at 15000"]);
  });

  test("the time that a broker waits for its registration does not count (I76)", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.onRegistering(1);
    await time.runFor(8_000);
    leases.disconnected(1);
    await time.runFor(8_000);
    expect(expired).toEqual(["1 silent at 11000"]);
  });

  test("a stall does not count towards the grace period either", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.disconnected(1);
    time.stall(500);
    await time.runFor(50);
    leases.renew(1, 10);
    expect(expired).toEqual([]);
  });

  test("a lease renewed after the stall is not extended", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    time.stall(60_000);
    leases.renew(1, 10);
    await time.runFor(4_000);
    expect(expired).toEqual(["1 silent at 63000"]);
  });

  test("no lease expires after stop", async () => {
    const { time, leases, expired } = setUp();
    leases.renew(1, 10);
    leases.stop();
    await time.runFor(10_000);
    expect(expired).toEqual([]);
  });
});
