import { setTimeout as sleep } from "node:timers/promises";
import { type Attack, isOver, leftMs, type Target } from "../attack.ts";
import { RawSocket } from "./raw-socket.ts";
import { apiVersionsRequest, kafkaProduceRequest, lengthOf } from "./requests.ts";

// Bytes that are no request: what comes over such a connection closes it.

const strangersAtOnce = 20;

/** On one new connection after the other; tells how many were closed by the node. */
function sayOften(name: string, what: string, sayings: (target: Target) => Buffer[]): Attack {
  return {
    name,
    what,
    strike: async (target) => {
      const said = sayings(target);
      let [opened, closed] = [0, 0];
      const stranger = async (): Promise<void> => {
        while (!isOver(target)) {
          const socket = await RawSocket.open(target.client);
          if (socket === null) {
            await sleep(10);
            continue;
          }
          void socket.write(said[opened++ % said.length] as Buffer);
          await Promise.race([socket.closed, sleep(Math.min(1_000, leftMs(target)))]);
          if (!socket.isOpen) closed++;
          socket.reset();
        }
      };
      await Promise.all(Array.from({ length: strangersAtOnce }, stranger));
      return `${closed} of ${opened} connections were closed by the node`;
    },
  };
}

export const noise = sayOften(
  "kafka-noise",
  "10 MB of noise, at once and behind a good request",
  () => {
    const bytes = Buffer.alloc(10_000_000, 0xa7);
    return [bytes, Buffer.concat([apiVersionsRequest, bytes])];
  },
);

export const wrongLengths = sayOften(
  "kafka-lengths",
  "requests of 2^31-1, -1 and 0 bytes, TLS, HTTP/1, an API that nobody has",
  () => {
    const lengths = [0x7fff_ffff, -1, 0].map(lengthOf);
    const behindGood = lengths.map((length) => Buffer.concat([apiVersionsRequest, length]));
    const tls = Buffer.from("160301020001000000", "hex");
    const http = Buffer.from("GET / HTTP/1.1\r\n\r\n");
    const unknownApi = Buffer.from("0000000a7fff0000000000010000", "hex");
    return [...lengths, ...behindGood, tls, http, unknownApi];
  },
);

export const cutRequests: Attack = {
  name: "kafka-cut",
  what: "a produce request that ends after each of its bytes, on a connection each",
  strike: async (target) => {
    const request = kafkaProduceRequest(target, Buffer.alloc(300, 1));
    let [opened, closed] = [0, 0];
    const stranger = async (): Promise<void> => {
      while (!isOver(target)) {
        const socket = await RawSocket.open(target.client);
        if (socket === null) continue;
        void socket.write(request.subarray(0, ++opened % request.length));
        socket.end();
        await Promise.race([socket.closed, sleep(Math.min(1_000, leftMs(target)))]);
        if (!socket.isOpen) closed++;
        socket.reset();
      }
    };
    await Promise.all(Array.from({ length: strangersAtOnce }, stranger));
    return `${closed} of ${opened} connections were closed by the node`;
  },
};

export const nonsenseAttacks: readonly Attack[] = [noise, wrongLengths, cutRequests];
