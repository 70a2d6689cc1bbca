import { once } from "node:events";
import { connect as connectTcp, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls, createSecureContext, type SecureContext } from "node:tls";
import { type Attack, isOver, leftMs, type Target } from "./attack.ts";
import { type Endpoint, frameHead } from "./raw-client.ts";

// Attacks by a client without credentials, on the memory and the connection slots of a node.

const frameTypes = { data: 0, headers: 1, settings: 4, unknown: 0xfa };
const endHeadersFlag = 4;

const callHeaders = Object.entries({
  ":method": "POST",
  ":scheme": "https",
  ":path": "/grpc.health.v1.Health/Check",
  ":authority": "localhost",
  "content-type": "application/grpc",
}).map(([name, value]) =>
  Buffer.of(0, name.length, ...Buffer.from(name), value.length, ...Buffer.from(value)),
);

/** Starts a health check of 65,535 bytes. */
const http2Start = Buffer.concat([
  Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
  http2Frame("settings", Buffer.alloc(0)),
  http2Frame("headers", Buffer.concat(callHeaders)),
  http2Frame("data", frameHead(65_535)),
]);

/** One byte of that request, in a read buffer that is otherwise filled by an ignored frame. */
const paddedByte = Buffer.concat([
  http2Frame("data", Buffer.of(0)),
  http2Frame("unknown", Buffer.alloc(16_365)),
]);

const paddedChunks: Attack = {
  name: "padded-chunks",
  description: "6 HTTP/2 connections send requests one byte per 16 KiB, up to 1 GiB in total",
  // Any traffic at this rate leaves about 150 MiB of garbage.
  growthMiBMax: 300,
  run: async (target) => {
    let [sentBytes, connectionCount] = [0, 0];
    const isDone = (): boolean => isOver(target) || sentBytes >= 2 ** 30;
    const send = async (endpoint: Endpoint): Promise<void> => {
      for (; !isDone(); await sleep(100)) {
        const socket = await open(target, endpoint);
        connectionCount += 1;
        socket.write(http2Start);
        for (; !socket.destroyed && !isDone(); sentBytes += paddedByte.length) {
          await new Promise((resolve) => socket.write(paddedByte, () => setImmediate(resolve)));
        }
      }
    };
    const { client, controller } = target;
    await Promise.all([client, client, client, controller, controller, controller].map(send));
    return `${sentBytes >> 20} MiB sent on ${connectionCount} connections`;
  },
};

const unfinishedLogins: Attack = {
  name: "unfinished-logins",
  description: "Up to 3,000 TLS connections stop within their first Kafka, gRPC or HTTP request",
  isSecure: true,
  growthMiBMax: 450,
  run: async (target) => {
    const chunk = http2Frame("data", Buffer.alloc(15_000));
    const grpcStart = Buffer.concat([http2Start, chunk, chunk, chunk, chunk]);
    const starts = [
      [target.client, Buffer.concat([Buffer.from("0000ffff", "hex")], 60_000)],
      [target.client, grpcStart],
      [target.controller, grpcStart],
      [target.secure?.http ?? target.client, `GET /${"a".repeat(15_000)}`],
    ] as const;
    const sockets: Socket[] = [];
    const senders = Array.from({ length: 8 }, () => starts).flat();
    await Promise.all(
      senders.map(async ([endpoint, bytes]) => {
        while (sockets.length < 3_000 && !isOver(target)) {
          const socket = await open(target, endpoint);
          socket.write(bytes);
          sockets.push(socket);
        }
      }),
    );
    return summaryAtEnd(target, sockets);
  },
};

const unfinishedHandshakes: Attack = {
  name: "unfinished-handshakes",
  description:
    "Up to 5,000 connections stop within a TLS handshake, on nodes with 1,024 descriptors",
  isSecure: true,
  descriptorsMax: 1_024,
  growthMiBMax: 120,
  run: async (target) => {
    const sockets: Socket[] = [];
    for (; sockets.length < 5_000 && !isOver(target); await sleep(4)) {
      for (const endpoint of [target.client, target.controller]) {
        // Another source address stands for another machine than that of the other clients.
        const socket = connectTcp({ ...endpoint, localAddress: "127.0.0.2" }).on("error", ignore);
        socket.resume().write(Buffer.from("1603014000", "hex"));
        sockets.push(socket);
      }
    }
    return summaryAtEnd(target, sockets);
  },
};

export const unauthenticatedAttacks: readonly Attack[] = [
  paddedChunks,
  { ...paddedChunks, name: "padded-chunks-before-login", isSecure: true, growthMiBMax: 120 },
  unfinishedLogins,
  unfinishedHandshakes,
];

/** Creating a context for each connection would slow down the attacker. */
let secureContext: SecureContext | undefined;

/** Connects, with TLS if the cluster is secure. A refused socket is returned too. */
async function open({ secure }: Target, endpoint: Endpoint): Promise<Socket> {
  secureContext ??= createSecureContext({ ca: secure?.ca });
  const socket = secure ? connectTls({ ...endpoint, secureContext }) : connectTcp(endpoint);
  socket.on("error", ignore).resume();
  await once(socket, secure ? "secureConnect" : "connect").catch(ignore);
  return socket;
}

async function summaryAtEnd(target: Target, sockets: readonly Socket[]): Promise<string> {
  await sleep(leftMs(target));
  const openCount = sockets.filter(({ destroyed }) => !destroyed).length;
  return `${openCount} of ${sockets.length} connections still open`;
}

function http2Frame(type: keyof typeof frameTypes, payload: Buffer): Buffer {
  const flags = type === "headers" ? endHeadersFlag : 0;
  const streamId = type === "headers" || type === "data" ? 1 : 0;
  const header = Buffer.of(0, 0, 0, frameTypes[type], flags, 0, 0, 0, streamId);
  header.writeUIntBE(payload.length, 0, 3);
  return Buffer.concat([header, payload]);
}

function ignore(): void {
  // The node is expected to close these connections.
}
