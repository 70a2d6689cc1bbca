import { setTimeout as sleep } from "node:timers/promises";
import { type Attack, isOver, leftMs, type Target } from "../attack.ts";
import { RawSocket } from "./raw-socket.ts";
import { apiVersionsRequest, kafkaProduceRequest, lengthOf } from "./requests.ts";

// Attacks that send malformed requests. The node must close such connections.

const concurrentConnections = 20;

/** Creates an attack that sends each payload on a new connection, and counts the closed ones. */
function payloadAttack(
  name: string,
  description: string,
  buildPayloads: (target: Target) => Buffer[],
): Attack {
  return {
    name,
    description,
    run: async (target) => {
      const payloads = buildPayloads(target);
      let [opened, closed] = [0, 0];
      const attacker = async (): Promise<void> => {
        while (!isOver(target)) {
          const socket = await RawSocket.open(target.client);
          if (socket === null) {
            await sleep(10);
            continue;
          }
          void socket.write(payloads[opened++ % payloads.length] as Buffer);
          await Promise.race([socket.closed, sleep(Math.min(1_000, leftMs(target)))]);
          if (!socket.isOpen) closed++;
          socket.reset();
        }
      };
      await Promise.all(Array.from({ length: concurrentConnections }, attacker));
      return `${closed} of ${opened} connections were closed by the node`;
    },
  };
}

export const noise = payloadAttack(
  "kafka-noise",
  "10 MB of garbage, either immediately or after a valid request",
  () => {
    const bytes = Buffer.alloc(10_000_000, 0xa7);
    return [bytes, Buffer.concat([apiVersionsRequest, bytes])];
  },
);

export const wrongLengths = payloadAttack(
  "kafka-lengths",
  "request sizes of 2^31-1, -1 and 0, a TLS handshake, HTTP/1 and an unknown API key",
  () => {
    const lengths = [0x7fff_ffff, -1, 0].map(lengthOf);
    const afterValidRequest = lengths.map((length) => Buffer.concat([apiVersionsRequest, length]));
    const tls = Buffer.from("160301020001000000", "hex");
    const http = Buffer.from("GET / HTTP/1.1\r\n\r\n");
    const unknownApi = Buffer.from("0000000a7fff0000000000010000", "hex");
    return [...lengths, ...afterValidRequest, tls, http, unknownApi];
  },
);

export const truncatedRequests: Attack = {
  name: "kafka-truncated",
  description: "a produce request truncated at every possible length, one per connection",
  run: async (target) => {
    const request = kafkaProduceRequest(target, Buffer.alloc(300, 1));
    let [opened, closed] = [0, 0];
    const attacker = async (): Promise<void> => {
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
    await Promise.all(Array.from({ length: concurrentConnections }, attacker));
    return `${closed} of ${opened} connections were closed by the node`;
  },
};

export const malformedAttacks: readonly Attack[] = [noise, wrongLengths, truncatedRequests];
