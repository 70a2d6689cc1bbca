import { describe, expect, test } from "vitest";
import type { Connection } from "@sordini/client/internal";
import {
  type CallError,
  clientService,
  endWithFailure,
  type Handlers,
  type ServerStream,
  toStatusError,
} from "@sordini/rpc";
import { inMemoryTransport } from "../../src/network/in-memory-rpc.ts";
import { InMemoryServer } from "../../src/network/in-memory-server.ts";
import { TestNetwork } from "./test-network.ts";
import { VirtualTime } from "./virtual-time.ts";

type ConsumeStream = ServerStream<typeof clientService.consume>;

interface World {
  readonly time: VirtualTime;
  readonly network: TestNetwork;
  readonly connection: Connection;
}

function world(handlers: Partial<Handlers<typeof clientService>>): World {
  const time = new VirtualTime();
  const network = new TestNetwork(time);
  const server = new InMemoryServer();
  server.add(clientService, handlers as Handlers<typeof clientService>);
  network.servers.set(1, server);
  const transport = inMemoryTransport({
    link: network.link(),
    timers: time,
    serverAt: ({ port }) => network.servers.get(port),
  });
  return { time, network, connection: transport.connect({ host: "broker", port: 1 }) };
}

/** Opens a consume stream that records its events. */
function consume({ connection }: World) {
  const received: string[] = [];
  const errors: CallError[] = [];
  const stream = connection.openStream(clientService.consume, {
    onMessage: ({ partitions }) => received.push(`message ${partitions[0]?.partition}`),
    onDrain: () => received.push("drain"),
    onClosed: (error) => errors.push(error),
  });
  return { stream, received, errors };
}

function consumed(partition: number) {
  const identity = { topicId: "T", partition, assignmentId: 1, errorCode: 0, errorMessage: "" };
  const offsets = { highWatermark: 0, lastStableOffset: 0, logStartOffset: 0, currentLeader: null };
  return { partitions: [{ ...identity, ...offsets, aborted: [], recordSets: [] }] };
}

describe("a unary call", () => {
  const timeout = { time: 5_000 };

  function call({ time, connection }: World): Promise<string> {
    const { getMetadata } = clientService;
    const response = connection.unary(getMetadata, { topics: ["t"] }, { timeoutMs: timeout.time });
    return time.wait(
      response.then(
        ({ clusterId }) => clusterId,
        (error: CallError) => error.kind,
      ),
    );
  }

  test("serializes its request and response, and reuses the connection", async () => {
    const w = world({ getMetadata: (request) => ({ clusterId: `${request.topics[0]}!` }) });
    expect(await call(w)).toBe("t!");
    expect(await call(w)).toBe("t!");
    expect(w.network.connectionsTo(1)).toBe(1);
  });

  test("distinguishes a broken connection from one that was never established", async () => {
    const w = world({ getMetadata: () => new Promise(() => {}) });
    w.time.after(100, () => w.network.break(1));
    expect(await call(w)).toBe("broken");
    w.network.servers.clear();
    expect(await call(w)).toBe("unreachable");
  });

  test("times out without a response", async () => {
    const w = world({ getMetadata: () => new Promise(() => {}) });
    const startMs = w.time.monotonicMs();
    expect(await call(w)).toBe("timedOut");
    expect(w.time.monotonicMs() - startMs).toBe(timeout.time);
  });

  test("fails if the handler throws or the method is unknown", async () => {
    const refusing = world({
      getMetadata: () => {
        throw toStatusError("UNAVAILABLE", "not now");
      },
    });
    expect(await call(refusing)).toBe("broken");
    const empty = world({});
    empty.network.servers.set(1, new InMemoryServer());
    expect(await call(empty)).toBe("unknownMethod");
  });

  test("reconnects after the connection was lost", async () => {
    const w = world({ getMetadata: () => ({ clusterId: "c" }) });
    expect(await call(w)).toBe("c");
    w.network.break(1);
    await w.time.advance(10);
    expect(await call(w)).toBe("c");
  });
});

describe("a stream", () => {
  test("is ordered in both directions, and the server notices a cancellation", async () => {
    const events: string[] = [];
    const w = world({
      consume: (stream) => {
        stream.on("data", ({ creditBytes }) => {
          events.push(`credit ${creditBytes}`);
          stream.write(consumed(creditBytes));
        });
        stream.on("cancelled", () => events.push("cancelled"));
      },
    });
    const { stream, received, errors } = consume(w);
    for (const creditBytes of [1, 2, 3]) stream.write({ creditBytes });
    await w.time.until(() => received.length === 3);
    expect(received).toEqual(["message 1", "message 2", "message 3"]);
    stream.cancel();
    await w.time.until(() => events.includes("cancelled"));
    expect(errors).toEqual([]);
  });

  test("notifies both ends and loses the messages in flight when it breaks", async () => {
    const events: string[] = [];
    const w = world({
      consume: (stream) => {
        stream.on("data", () => events.push("data"));
        stream.on("cancelled", () => events.push("cancelled"));
      },
    });
    const { stream, errors } = consume(w);
    stream.write({ creditBytes: 1 });
    await w.time.until(() => events.length === 1);
    stream.write({ creditBytes: 1 });
    w.network.break(1);
    await w.time.until(() => errors.length === 1 && events.length === 2);
    expect(errors[0]?.kind).toBe("broken");
    expect(events).toEqual(["data", "cancelled"]);
  });

  test("ends with the handler's error, after the server's listeners have run", async () => {
    const events: string[] = [];
    const w = world({
      consume: (stream) => {
        stream.on("error", (error: Error) => events.push(error.message));
        const failure = { errorCode: 42, message: "against the rules", controllerId: -1 };
        stream.on("data", () => endWithFailure(stream, failure));
      },
    });
    const { stream, errors } = consume(w);
    stream.write({ creditBytes: 1 });
    await w.time.until(() => errors.length === 1);
    expect(errors[0]).toMatchObject({ kind: "refused", failure: { errorCode: 42 } });
    expect(events).toEqual(["against the rules"]);
  });

  test("signals backpressure and drain on both sides", async () => {
    const streams: ConsumeStream[] = [];
    const events: string[] = [];
    const w = world({
      consume: (stream) => {
        stream.on("data", () => {});
        stream.on("drain", () => events.push("drain"));
        streams.push(stream);
      },
    });
    const { stream, received } = consume(w);
    w.network.blocked.add(1);
    const written = Array.from({ length: 20 }, () => stream.write({ creditBytes: 1 }));
    expect(written.indexOf(false)).toBeGreaterThan(5);
    expect(written.at(-1)).toBe(false);
    w.network.unblock(1);
    await w.time.until(() => received[0] === "drain");
    const results = Array.from({ length: 20 }, (_, i) => streams[0]?.write(consumed(i)));
    expect(results.at(-1)).toBe(false);
    await w.time.until(() => events.includes("drain"));
    await w.time.until(() => received.at(-1) === "message 19");
  });

  test("ends on both sides when its connection is closed", async () => {
    const events: string[] = [];
    const w = world({
      consume: (stream) => {
        stream.on("cancelled", () => events.push("cancelled"));
      },
    });
    const { errors } = consume(w);
    await w.time.advance(10);
    w.connection.close();
    await w.time.until(() => events.length === 1);
    expect(errors[0]?.kind).toBe("cancelled");
  });
});
