import { describe, expect, test } from "vitest";
import type { Side } from "../../src/network/connection.ts";
import { Network } from "../../src/network/network.ts";
import { SimProcess } from "../../src/world/sim-process.ts";
import { World } from "../../src/world/world.ts";

/** Two processes, of which the second has a broker listener. */
class Pair {
  readonly world: World;
  readonly network: Network;
  readonly client: SimProcess;
  readonly server: SimProcess;
  readonly received: Record<Side, string[]> = { client: [], server: [] };
  /** The sides that were notified of a broken connection, each with the reason. */
  readonly broken: string[] = [];
  /** The process that listens on node 2. */
  listener: SimProcess | undefined;

  constructor(seed: number) {
    this.world = new World({ seed });
    this.network = new Network(this.world, (node, listenerRole) =>
      node === 2 && listenerRole === "broker" ? this.listener : undefined,
    );
    this.client = this.process(1);
    this.server = this.process(2);
    this.listener = this.server;
  }

  connect() {
    return this.network.connect({
      from: this.client,
      to: 2,
      listenerRole: "broker",
      what: "test",
      onBroken: (side, reason, wasOpen) => {
        this.broken.push(`${side}: ${reason}${wasOpen ? "" : ", never open"}`);
      },
    });
  }

  /** Sends each word as a message. */
  send(connection: ReturnType<Pair["connect"]>, to: Side, words: string): void {
    for (const word of words.split(" ")) {
      connection.deliver(to, () => this.received[to].push(word));
    }
  }

  async forMs(ms: number): Promise<void> {
    await this.world.run(this.world.nowMs + ms);
  }

  process(nodeId: number): SimProcess {
    return new SimProcess({
      nodeId,
      world: this.world,
      onRan: () => undefined,
      onThrown: (_, error) => this.world.fail(error),
    });
  }
}

const seeds = Array.from({ length: 20 }, (_, seed) => seed);

describe("a connection", () => {
  test("keeps each direction in order, whatever the latencies", async () => {
    for (const seed of seeds) {
      const pair = new Pair(seed);
      pair.network.config = { ...pair.network.config, latencyMs: { min: 0, max: 50 } };
      const connection = pair.connect();
      pair.send(connection, "server", "a b c");
      pair.send(connection, "client", "x y");
      await pair.forMs(5);
      pair.send(connection, "server", "d e");
      await pair.forMs(500);
      expect(pair.received).toEqual({ server: ["a", "b", "c", "d", "e"], client: ["x", "y"] });
      expect(connection.inFlight("server")).toBe(0);
      expect(pair.broken).toEqual([]);
    }
  });

  test("keeps its order when delayed, but another connection may overtake it", async () => {
    const orders = new Set<string>();
    for (const seed of seeds) {
      const pair = new Pair(seed);
      const connections = [pair.connect(), pair.connect()] as const;
      await pair.forMs(10);
      pair.network.delay(1, 2, { maxMs: 100, isResponsesOnly: false });
      pair.send(connections[0], "server", "a b");
      pair.send(connections[1], "server", "c");
      pair.send(connections[0], "client", "x");
      await pair.forMs(1);
      expect(pair.received.client).toEqual(["x"]);
      await pair.forMs(200);
      orders.add(pair.received.server.join(""));
      pair.network.clearDelay(1, 2);
      pair.send(connections[0], "server", "d");
      await pair.forMs(1);
      expect(pair.received.server.at(-1)).toBe("d");
    }
    expect([...orders].toSorted()).toEqual(["abc", "acb", "cab"]);
  });

  test("delivers requests on time when only responses are delayed", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(10);
    pair.network.delay(1, 2, { maxMs: 100, isResponsesOnly: true });
    pair.network.delay(2, 1, { maxMs: 100, isResponsesOnly: true });
    pair.send(connection, "server", "request");
    pair.send(connection, "client", "response");
    await pair.forMs(1);
    expect(pair.received).toEqual({ server: ["request"], client: [] });
    await pair.forMs(200);
    expect(pair.received.client).toEqual(["response"]);
  });

  test("is refused and delivers nothing if no process listens", async () => {
    const pair = new Pair(1);
    pair.listener = undefined;
    const connection = pair.connect();
    pair.send(connection, "server", "a");
    await pair.forMs(100);
    expect(pair.received.server).toEqual([]);
    expect(pair.broken).toEqual(["client: connection refused, never open"]);
    expect(connection.isGone).toBe(true);
  });

  test("notifies only the other side of a close, after all earlier messages", async () => {
    for (const by of ["client", "server"] as const) {
      const pair = new Pair(1);
      const connection = pair.connect();
      const other = by === "client" ? "server" : "client";
      await pair.forMs(10);
      pair.send(connection, other, "a b");
      connection.close(by);
      await pair.forMs(100);
      expect(pair.received[other]).toEqual(["a", "b"]);
      expect(pair.broken).toEqual([`${other}: closed by the other side`]);
    }
  });

  test("loses the messages in flight and notifies both sides once when it is reset", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(10);
    pair.send(connection, "server", "a");
    pair.send(connection, "client", "x");
    expect(pair.network.reset(2, 1)).toBe(1);
    expect(pair.network.reset(1, 2)).toBe(0);
    connection.break("again");
    pair.send(connection, "server", "b");
    await pair.forMs(5_000);
    expect(pair.received).toEqual({ client: [], server: [] });
    expect(pair.broken.toSorted()).toEqual(["client: reset by peer", "server: reset by peer"]);
  });

  test("calls back once when enough has drained", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(10);
    const drainedAt: number[] = [];
    pair.send(connection, "client", "a b c d");
    connection.onceDrained("client", 1, () => drainedAt.push(connection.inFlight("client")));
    await pair.forMs(100);
    pair.send(connection, "client", "e");
    await pair.forMs(100);
    expect(drainedAt).toEqual([1]);
    expect(pair.received.client).toEqual(["a", "b", "c", "d", "e"]);
  });
});

describe("a blocked direction", () => {
  test("holds messages and later delivers them in order, without affecting the other", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(10);
    pair.network.block(1, 2);
    pair.send(connection, "server", "a b");
    pair.send(connection, "client", "x");
    await pair.forMs(100);
    pair.send(connection, "server", "c");
    await pair.forMs(100);
    expect(pair.received).toEqual({ client: ["x"], server: [] });
    pair.network.unblock(1, 2);
    await pair.forMs(100);
    expect(pair.received.server).toEqual(["a", "b", "c"]);
    await pair.forMs(10_000);
    expect(pair.broken).toEqual([]);
  });

  test("still applies the latency to a message that was sent just before the unblock", async () => {
    const pair = new Pair(1);
    pair.network.config = { ...pair.network.config, spikeProbability: 0 };
    const connection = pair.connect();
    await pair.forMs(10);
    pair.network.block(1, 2);
    pair.send(connection, "server", "held");
    await pair.forMs(10);
    pair.network.config = { ...pair.network.config, latencyMs: { min: 50, max: 60 } };
    pair.send(connection, "server", "fresh");
    pair.network.unblockAll();
    await pair.forMs(40);
    expect(pair.received.server).toEqual(["held"]);
    await pair.forMs(40);
    expect(pair.received.server).toEqual(["held", "fresh"]);
  });

  test("aborts the connection if it is not unblocked in time", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(10);
    pair.network.block(2, 1);
    pair.send(connection, "client", "x");
    await pair.forMs(400);
    expect(pair.broken).toEqual([]);
    await pair.forMs(4_000);
    pair.network.unblockAll();
    await pair.forMs(4_000);
    expect(pair.received.client).toEqual([]);
    expect(pair.broken.toSorted()).toEqual(["client: timed out", "server: timed out"]);
  });
});

describe("a process that ends", () => {
  test("is noticed immediately after a kill, and may lose its last messages", async () => {
    const receivedTexts = new Set<string>();
    for (const seed of seeds) {
      const pair = new Pair(seed);
      const connection = pair.connect();
      await pair.forMs(30);
      pair.send(connection, "client", "last words");
      pair.send(connection, "server", "a");
      pair.server.kill();
      pair.network.ended(pair.server, "reset");
      await pair.forMs(100);
      expect(pair.received.server).toEqual([]);
      expect(pair.broken).toEqual(["client: reset by peer"]);
      receivedTexts.add(pair.received.client.join(" "));
    }
    expect([...receivedTexts].toSorted()).toEqual(["", "last words"]);
  });

  test("is only noticed after a timeout if the machine lost power", async () => {
    const pair = new Pair(1);
    pair.connect();
    await pair.forMs(30);
    pair.client.kill();
    pair.network.ended(pair.client, "silent");
    await pair.forMs(400);
    expect(pair.broken).toEqual([]);
    await pair.forMs(4_000);
    expect(pair.broken).toEqual(["server: reset by peer"]);
  });

  test("does not pass its pending messages on to its successor", async () => {
    const pair = new Pair(1);
    const connection = pair.connect();
    await pair.forMs(30);
    pair.send(connection, "server", "first");
    pair.server.kill();
    pair.listener = pair.process(2);
    pair.network.ended(pair.server, "reset");
    await pair.forMs(100);
    expect(pair.received.server).toEqual([]);
    expect(pair.broken).toEqual(["client: reset by peer"]);
    pair.send(pair.connect(), "server", "second");
    await pair.forMs(100);
    expect(pair.received.server).toEqual(["second"]);
  });
});
