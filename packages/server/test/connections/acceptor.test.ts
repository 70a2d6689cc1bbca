import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { Admission } from "../../src/connections/connection-quota.ts";
import { readIntoFixedBuffer } from "../../src/connections/socket-internals.ts";
import { FrontDoor, type Serve } from "../../src/connections/acceptor.ts";

const silent = (): void => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };

/** Echoes what comes. Apart, so that nothing but a fault keeps the first socket. */
function takeOver(socket: Socket): Socket {
  const taken = readIntoFixedBuffer(socket, (bytes) => taken.write(Buffer.from(bytes)));
  return taken;
}

/** A door whose connections are taken over by another socket with their first bytes. */
class House {
  readonly admission = new Admission(
    { connectionsMax: 9, connectionsPerAddressMax: 9, whenFull: "", whenAddressIsFull: "" },
    log,
  );
  readonly accepted: WeakRef<Socket>[] = [];
  readonly #taken = Promise.withResolvers<void>();

  async open(): Promise<FrontDoor> {
    const place = { host: "127.0.0.1", port: 0 };
    const serve: Serve = (socket, _, onTaken) => {
      this.accepted.push(new WeakRef(socket));
      socket.once("readable", () => {
        const transport = takeOver(socket);
        onTaken(transport);
        this.#taken.resolve();
      });
    };
    const door = await FrontDoor.open(place, [{ admission: this.admission, serve }]);
    onTestFinished(() => door.close());
    return door;
  }

  async visit({ port }: FrontDoor): Promise<Socket> {
    const client = connect(port, "127.0.0.1");
    client.on("error", silent);
    client.write("first");
    await this.#taken.promise;
    return client;
  }
}

test("a connection that another socket took over has its place until that one closes", async () => {
  const house = new House();
  const client = await house.visit(await house.open());
  client.write("more");
  expect(String((await once(client, "data"))[0])).toBe("more");
  expect(house.admission.count).toBe(1);
  client.destroy();
  await expect.poll(() => house.admission.count).toBe(0);
});

test("it ends with the door", async () => {
  const house = new House();
  const door = await house.open();
  const client = await house.visit(door);
  const closed = once(client, "close");
  door.close();
  await closed;
});

test("the first socket's memory is free again", async () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const house = new House();
  await house.visit(await house.open());
  const isKept = (): boolean => {
    collect();
    return house.accepted[0]?.deref() !== undefined;
  };
  await expect.poll(isKept).toBe(false);
});

const hasIpv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === "::1"),
);

test("a connection that the first pool refuses goes to the second, over IPv6 too", async () => {
  const servedBy: string[] = [];
  const pool = (name: string, connectionsMax: number) => {
    const limits = { connectionsPerAddressMax: 9, whenFull: "", whenAddressIsFull: "" };
    const admission = new Admission({ ...limits, connectionsMax }, log, () => 0);
    return { admission, serve: () => void servedBy.push(name) };
  };
  const pools = [pool("clients", 1), pool("peers", 1)];
  const listener = await FrontDoor.open({ host: "0.0.0.0", port: 0 }, pools);
  onTestFinished(() => listener.close());
  for (const host of ["127.0.0.1", hasIpv6 ? "::1" : "127.0.0.1"]) {
    const socket = connect(listener.port, host).on("error", silent);
    onTestFinished(() => void socket.destroy());
  }
  await expect.poll(() => servedBy).toEqual(["clients", "peers"]);
});
