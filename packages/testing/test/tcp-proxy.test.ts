import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { freePorts } from "../src/ports.ts";
import { afterEach, expect, test } from "vitest";
import { Link, type LinkConditions } from "../src/faults/link.ts";
import { TcpProxy } from "../src/faults/tcp-proxy.ts";

/** An echo server behind a proxy whose two links the test controls. */
class Environment {
  readonly outbound = new Link();
  readonly inbound = new Link();
  readonly sockets: Socket[] = [];
  readonly upstream: Socket[] = [];
  readonly server: Server;
  readonly proxy: TcpProxy;
  readonly port: number;

  private constructor(server: Server, port: number) {
    this.server = server;
    this.port = port;
    this.proxy = new TcpProxy({
      nodeId: 1,
      port,
      targetPort: (server.address() as AddressInfo).port,
      routeOf: () => Promise.resolve({ outbound: this.outbound, inbound: this.inbound }),
    });
    server.on("connection", (socket) => {
      this.upstream.push(socket);
      socket.on("error", () => undefined);
      socket.on("data", (bytes) => socket.write(bytes));
    });
  }

  static async open(): Promise<Environment> {
    const server = createServer();
    await new Promise<void>((resolve) => {
      server.listen(0, "127.0.0.1", resolve);
    });
    const [port] = await freePorts(1);
    const environment = new Environment(server, port as number);
    await environment.proxy.open();
    return environment;
  }

  connect(): Socket {
    const socket = connect({ host: "127.0.0.1", port: this.port });
    socket.on("error", () => undefined);
    this.sockets.push(socket);
    return socket;
  }

  close(): void {
    this.proxy.close();
    for (const socket of [...this.sockets, ...this.upstream]) socket.destroy();
    this.server.close();
  }
}

let environment: Environment;
afterEach(() => environment.close());

async function closed(socket: Socket): Promise<void> {
  await expect.poll(() => socket.closed).toBe(true);
}

async function echo(socket: Socket, text: string): Promise<number> {
  const beganMs = performance.now();
  socket.write(text);
  let response = "";
  while (response.length < text.length) response += String((await once(socket, "data"))[0]);
  expect(response).toBe(text);
  return performance.now() - beganMs;
}

test("small and large payloads are forwarded in order in both directions", async () => {
  environment = await Environment.open();
  const socket = environment.connect();
  await echo(socket, "hello");
  await echo(socket, "x".repeat(3_000_000));
});

test("a half-close is forwarded, and the other direction stays open", async () => {
  environment = await Environment.open();
  const socket = environment.connect();
  await echo(socket, "hello");
  socket.end("last");
  expect(String((await once(socket, "data"))[0])).toBe("last");
  await once(socket, "end");
});

test.each<"outbound" | "inbound">(["outbound", "inbound"])(
  "a blocked %s link holds bytes until it is unblocked",
  async (direction) => {
    environment = await Environment.open();
    const socket = environment.connect();
    await echo(socket, "hello");
    environment[direction].set({ isBlocked: true });
    const responded = echo(socket, "late");
    await expect.poll(() => environment[direction].traffic.heldBytes).toBe(4);
    environment[direction].set({});
    await responded;
  },
);

test("a peer's reset is not delivered until the link is unblocked", async () => {
  environment = await Environment.open();
  const socket = environment.connect();
  await echo(socket, "hello");
  environment.inbound.set({ isBlocked: true });
  let isClosed = false;
  socket.once("close", () => {
    isClosed = true;
  });
  const [upstream] = environment.upstream;
  upstream?.resetAndDestroy();
  socket.write("unread");
  await expect.poll(() => upstream?.closed).toBe(true);
  expect(isClosed).toBe(false);
  environment.inbound.set({});
  await expect.poll(() => isClosed).toBe(true);
});

test("a new connection waits until the link is unblocked", async () => {
  environment = await Environment.open();
  environment.inbound.set({ isBlocked: true });
  const socket = environment.connect();
  const responded = echo(socket, "hello");
  await expect.poll(() => environment.inbound.traffic.heldConnections).toBe(1);
  expect(environment.upstream).toEqual([]);
  environment.inbound.set({});
  await responded;
});

test.each<[string, Partial<LinkConditions>, number]>([
  ["latency", { delayMs: 60 }, 60],
  ["a bandwidth limit", { bytesPerSecond: 100_000 }, 100],
])("%s delays every byte", async (_name, conditions, minMs) => {
  environment = await Environment.open();
  const socket = environment.connect();
  await echo(socket, "hello");
  environment.outbound.set(conditions);
  expect(await echo(socket, "x".repeat(10_000))).toBeGreaterThanOrEqual(minMs - 1);
  expect(environment.outbound.traffic.delayedBytes).toBe(10_000);
  environment.outbound.set({});
});

test("a reset closes both sides, and new connections still work", async () => {
  environment = await Environment.open();
  const socket = environment.connect();
  await echo(socket, "hello");
  environment.outbound.reset();
  await closed(socket);
  await closed(environment.upstream[0] as Socket);
  expect(environment.outbound.traffic.resets).toBe(1);
  await echo(environment.connect(), "again");
});

test("a reset closes a half-closed connection", async () => {
  environment = await Environment.open();
  const socket = connect({ host: "127.0.0.1", port: environment.port, allowHalfOpen: true });
  socket.on("error", () => undefined);
  environment.sockets.push(socket);
  await echo(socket, "hello");
  socket.resume();
  environment.upstream[0]?.end(); // The proxy forwards the FIN and keeps the other direction open.
  await expect.poll(() => socket.readableEnded).toBe(true);
  environment.outbound.reset();
  await expect.poll(() => environment.upstream[0]?.closed).toBe(true);
  // After reading a FIN, a socket notices the reset only when it writes.
  await expect
    .poll(() => {
      socket.write("unread");
      return socket.closed;
    })
    .toBe(true);
});

test("connections fail if the node or the proxy is not listening", async () => {
  environment = await Environment.open();
  environment.server.close();
  await closed(environment.connect());
  environment.proxy.close();
  const [error] = (await once(environment.connect(), "error")) as [NodeJS.ErrnoException];
  expect(error.code).toBe("ECONNREFUSED");
  await environment.proxy.open();
});
