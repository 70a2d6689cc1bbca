import { setTimeout as sleep } from "node:timers/promises";
import { type Attack, isOver, leftMs, tally } from "./attack.ts";
import { consumeRequest, methods, produceRequest } from "./methods.ts";
import { openConnections, type RawCall } from "./raw-client.ts";

// Attacks that open many gRPC streams, or never read from them.

const mebibyte = 1 << 20;
const noBytes = new Uint8Array(0);

export const parkedFetches: Attack = {
  name: "parked-fetches",
  description: "70 connections with 65,536 consume streams that wait for records",
  run: async (target) => {
    const connections = await openConnections(target.client, 70);
    const request = consumeRequest(target, {
      partitions: target.partitions.slice(0, 1),
      creditBytes: mebibyte,
      maxWaitMs: 60_000,
      offset: 0,
    });
    const calls: RawCall[] = [];
    for (let round = 0; round < 945 && !isOver(target); round++) {
      for (const connection of connections) {
        if (connection.session.destroyed) continue;
        const call = connection.call(methods.consume);
        void call.send(request);
        calls.push(call);
      }
      if (round % 10 === 0) await sleep(5);
    }
    await sleep(leftMs(target));
    const open = calls.filter((call) => call.isOpen).length;
    return `${connections.length} connections, ${calls.length} streams tried, ${open} open`;
  },
};

export const unreadConsume: Attack = {
  name: "unread-consume",
  description: "1,000 consume streams on 10 connections grant credit and never read",
  values: { count: 64, bytes: mebibyte - 4096 },
  incompressible: true,
  run: async (target) => {
    const connections = await openConnections(target.client, 10);
    const request = consumeRequest(target, {
      partitions: target.partitions,
      creditBytes: 256 * mebibyte,
      maxWaitMs: 500,
      offset: 0,
    });
    const calls = connections.flatMap((connection) =>
      Array.from({ length: 100 }, () => connection.call(methods.consume, { reads: false })),
    );
    for (const call of calls) void call.send(request);
    await sleep(leftMs(target));
    return `${calls.filter((call) => call.isOpen).length} of ${calls.length} streams still open`;
  },
};

export const unreadProduce: Attack = {
  name: "unread-produce",
  description: "200 produce streams on 20 connections never read their responses",
  run: async (target) => {
    const connections = await openConnections(target.client, 20);
    const parts = Array.from({ length: 1000 }, () => ({ partition: 0, batches: noBytes }));
    const request = produceRequest(1, parts, "AAAAAAAAAAAAAAAAAAAAAA");
    const calls = connections.flatMap((connection) =>
      Array.from({ length: 10 }, () => connection.call(methods.produce, { reads: false })),
    );
    let sent = 0;
    const pump = async (call: RawCall): Promise<void> => {
      while (call.isOpen && !isOver(target)) {
        await Promise.race([call.send(request), sleep(leftMs(target))]);
        sent++;
        await sleep(1);
      }
    };
    await Promise.all(calls.map(pump));
    const open = calls.filter((call) => call.isOpen).length;
    return `${sent} requests of 1,000 batches, ${open} of ${calls.length} streams still open`;
  },
};

export const shortWaits: Attack = {
  name: "short-waits",
  description: "20 consume streams poll with a maximum wait of 1 ms",
  run: async (target) => {
    const [connection] = await openConnections(target.client, 1);
    if (connection === undefined) return "refused";
    const request = consumeRequest(target, {
      partitions: target.partitions,
      creditBytes: mebibyte,
      maxWaitMs: 1,
      offset: 0,
    });
    const calls = Array.from({ length: 20 }, () => connection.call(methods.consume));
    for (const call of calls) void call.send(request);
    await sleep(leftMs(target));
    return `${calls.filter((call) => call.isOpen).length} streams still open`;
  },
};

export const assignStorm: Attack = {
  name: "assign-storm",
  description: "2,000 small assignments on a consume stream of 2,000 partitions",
  partitions: 2000,
  replicationFactor: 1,
  run: async (target) => {
    const [connection] = await openConnections(target.client, 1);
    if (connection === undefined) return "refused";
    const call = connection.call(methods.consume);
    const waits = { creditBytes: mebibyte, maxWaitMs: 60_000, offset: 0 };
    await call.send(consumeRequest(target, { partitions: target.partitions, ...waits }));
    let sent = 0;
    for (; sent < 2000 && !isOver(target); sent++) {
      const partition = target.partitions[sent % target.partitions.length] ?? 0;
      const options = { partitions: [partition], ...waits, assignmentId: sent + 2 };
      await call.send(consumeRequest(target, options));
      if (sent % 20 === 0) await sleep(1);
    }
    await sleep(Math.min(3000, leftMs(target)));
    return `${sent} assignments on ${target.partitions.length} partitions, open: ${call.isOpen}`;
  },
};

export const unreadMetadata: Attack = {
  name: "unread-metadata",
  description: "9,000 GetMetadata calls for 5,000 partitions on 90 connections, never read",
  partitions: 5000,
  replicationFactor: 1,
  run: async (target) => {
    const connections = await openConnections(target.client, 90);
    const everything = Buffer.of(16, 1);
    const calls = connections.flatMap((connection) =>
      Array.from({ length: 100 }, () => connection.call(methods.getMetadata, { reads: false })),
    );
    for (const call of calls) {
      void call.send(everything);
      call.end();
    }
    await sleep(leftMs(target));
    return `statuses: ${tally(calls.map(({ status }) => status))}`;
  },
};

export const streamAttacks: readonly Attack[] = [
  parkedFetches,
  unreadConsume,
  unreadProduce,
  shortWaits,
  assignStorm,
  unreadMetadata,
];
