import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { ConnectionQuota } from "../../src/connections/connection-quota.ts";
import { readIntoFixedBuffer } from "../../src/connections/socket-internals.ts";
import { Acceptor, type Serve } from "../../src/connections/acceptor.ts";
import type { Duplex } from "node:stream";
import { admittingAll } from "./admissions.ts";

const silent = (): void => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };

const limitNames = { connectionsMax: "", connectionsPerAddressMax: "" };

/** Echoes all input. This is a separate function so that no closure captures the first socket. */
function takeOver(stream: Duplex): Socket {
  const socket = readIntoFixedBuffer(stream, (bytes) => socket?.write(Buffer.from(bytes)));
  if (socket === null) throw new Error("Node's socket internals have changed");
  return socket;
}

/** An acceptor that replaces each socket when its first bytes arrive. */
class EchoServer {
  readonly quota = new ConnectionQuota(
    { connectionsMax: 9, connectionsPerAddressMax: 9, limitNames },
    log,
  );
  readonly accepted: WeakRef<Duplex>[] = [];
  readonly #replaced = Promise.withResolvers<void>();

  async open(): Promise<Acceptor> {
    const endpoint = { host: "127.0.0.1", port: 0 };
    const serve: Serve = ({ stream: socket, onSocketReplaced }) => {
      this.accepted.push(new WeakRef(socket));
      socket.once("readable", () => {
        const transport = takeOver(socket);
        onSocketReplaced(transport);
        this.#replaced.resolve();
      });
    };
    const acceptor = await Acceptor.open(endpoint, admittingAll(this.quota, serve));
    onTestFinished(() => acceptor.close());
    return acceptor;
  }

  async connect({ port }: Acceptor): Promise<Socket> {
    const client = connect(port, "127.0.0.1");
    client.on("error", silent);
    client.write("first");
    await this.#replaced.promise;
    return client;
  }
}

test("a connection keeps its slot until its replacement socket closes", async () => {
  const server = new EchoServer();
  const client = await server.connect(await server.open());
  client.write("more");
  expect(String((await once(client, "data"))[0])).toBe("more");
  expect(server.quota.count).toBe(1);
  client.destroy();
  await expect.poll(() => server.quota.count).toBe(0);
});

test("closing the acceptor closes a replacement socket", async () => {
  const server = new EchoServer();
  const acceptor = await server.open();
  const client = await server.connect(acceptor);
  const closed = once(client, "close");
  acceptor.close();
  await closed;
});

test("a replaced socket is garbage collected", async () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const server = new EchoServer();
  await server.connect(await server.open());
  const isKept = (): boolean => {
    collect();
    return server.accepted[0]?.deref() !== undefined;
  };
  await expect.poll(isKept).toBe(false);
});

const hasIpv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === "::1"),
);

test("a connection that the first pool rejects goes to the second, over IPv6 too", async () => {
  const servedBy: string[] = [];
  const limits = { connectionsMax: 1, connectionsPerAddressMax: 9, limitNames };
  const newQuota = () => new ConnectionQuota(limits, log, () => 0);
  const serve: Serve = ({ admission }) =>
    void servedBy.push(admission.isForNodesOnly ? "peers" : "clients");
  const pools = { ...admittingAll(newQuota(), serve), nodeQuota: newQuota() };
  const listener = await Acceptor.open({ host: "0.0.0.0", port: 0 }, pools);
  onTestFinished(() => listener.close());
  for (const host of ["127.0.0.1", hasIpv6 ? "::1" : "127.0.0.1"]) {
    const socket = connect(listener.port, host).on("error", silent);
    onTestFinished(() => void socket.destroy());
  }
  await expect.poll(() => servedBy).toEqual(["clients", "peers"]);
});
