import { expect, test } from "vitest";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { Client } from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

/** A server that accepts connections but never responds. */
class SilentServer implements Disposable {
  readonly #server: Server;
  readonly #sockets: Socket[] = [];

  private constructor(server: Server) {
    this.#server = server;
    server.on("connection", (socket) => this.#sockets.push(socket.on("error", () => undefined)));
  }

  static async listen(): Promise<SilentServer> {
    const server = createServer().listen(0, "127.0.0.1");
    await new Promise((resolve) => server.once("listening", resolve));
    return new SilentServer(server);
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  [Symbol.dispose](): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
  }
}

/** Returns each promise's outcome after `ms`, or "pending". */
function within(ms: number, promises: readonly Promise<unknown>[]): Promise<unknown[]> {
  const outcomes = promises.map((promise) =>
    promise.then(
      () => "done",
      (error: { code?: string }) => error.code,
    ),
  );
  const timeout = new Promise((resolve) => setTimeout(resolve, ms, "pending"));
  return Promise.all(outcomes.map((outcome) => Promise.race([outcome, timeout])));
}

test("closing the client settles every call to an unresponsive cluster", async () => {
  using silent = await SilentServer.listen();
  const client = new Client({ bootstrap: `127.0.0.1:${silent.port}` });
  const producer = client.producer();
  const consumer = client.consumer({ from: "earliest" });
  const promises = [
    producer.send("t", { value: "x" }),
    producer.sendMany("t", [{ value: "x" }]),
    producer.ready("t"),
    producer.flush(),
    client.admin().listTopics(),
    client.admin().createTopics([{ name: "u" }]),
    client.admin().listOffsets(["t"], "latest"),
    consumer.subscribe(["t"]).next(),
  ];
  await new Promise((resolve) => setTimeout(resolve, 50));
  const closed = client.close({ timeoutMs: 100 });
  expect(await within(1_000, [closed, ...promises])).toEqual([
    "done",
    "CLIENT_CLOSED",
    "CLIENT_CLOSED",
    "CLIENT_CLOSED",
    "done",
    "CLIENT_CLOSED",
    "CLIENT_CLOSED",
    "CLIENT_CLOSED",
    "done",
  ]);
});

test("a second close with a shorter timeout shortens the first", async () => {
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  cluster.onProduce = () => "ignore";
  const client = new Client({ bootstrap: cluster.bootstrap });
  const producer = client.producer();
  const sent = producer.send("t", { value: "x" });
  const patient = producer.close({ timeoutMs: 60_000 });
  const hasty = client.close({ timeoutMs: 50 });
  const outcomes = await within(1_000, [sent, patient, hasty, client.close()]);
  expect(outcomes).toEqual(["CLIENT_CLOSED", "done", "done", "done"]);
});

test("an aborted send does not block flush", async () => {
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const producer = client.producer({ bufferBytes: 10 });
  await producer.ready("t");
  const held = Promise.withResolvers<void>();
  cluster.onProduce = () => held.promise.then(() => "append" as const);
  const first = producer.send("t", { value: "first" });
  const abort = new AbortController();
  const waiting = producer.send("t", { value: "second" }, { signal: abort.signal });
  abort.abort(new Error("enough"));
  await expect(waiting).rejects.toThrow("enough");
  const flushed = producer.flush();
  held.resolve();
  expect(await within(1_000, [first, flushed])).toEqual(["done", "done"]);
});

test("closing a consumer aborts its in-flight requests", async () => {
  using silent = await SilentServer.listen();
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const consumer = client.consumer({ from: 0 });
  const records = consumer.subscribe(["t"]);
  cluster.log("t").write([{ value: "x" }]);
  await records.next();
  cluster.advertisedPorts.set(0, silent.port);
  await client.producer().ready("t");
  cluster.moveLeader("t", 0, 0);
  const next = records.next();
  const seek = consumer.seek({ topic: "t", partition: 0, to: "earliest" });
  await consumer.close();
  const [ended, moved] = await within(1_000, [next, seek]);
  expect(ended).toBe("done");
  expect(moved).not.toBe("pending");
});
