import type { Rng, Timers } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { ClusterClient } from "../src/api/cluster-client.ts";
import { type ClientApi, SordiniError } from "../src/index.ts";
import type { Runtime } from "../src/runtime/runtime.ts";
import { systemRuntime } from "../src/runtime/system-runtime.ts";
import type { Sockets } from "../src/runtime/sockets.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

// Whenever a dependency throws, every promise must settle and no exception may escape an SDK
// callback. Vitest fails the run if one does.

/** Throws on the nth call (counted from 1) of the named function, and on no other. */
class Trap {
  readonly #name: string;
  #left: number;

  constructor(name: string, number: number) {
    this.#name = name;
    this.#left = number;
  }

  at(name: string): void {
    if (name === this.#name && --this.#left === 0) throw new Error(`${name} has thrown`);
  }
}

function trapped(trap: Trap): Runtime {
  const real = systemRuntime({ connectTimeoutMs: 500 });
  const timers: Timers = {
    after: (delayMs, callback) => {
      trap.at("after");
      return real.timers.after(delayMs, callback);
    },
    soon: (callback) => {
      trap.at("soon");
      real.timers.soon(callback);
    },
  };
  const rng: Rng = {
    uint32: () => {
      trap.at("rng");
      return real.rng.uint32();
    },
  };
  return { ...real, timers, rng, sockets: trappedSockets(trap, real.sockets) };
}

function trappedSockets(trap: Trap, real: Sockets): Sockets {
  return {
    connect(address, handlers) {
      trap.at("connect");
      const socket = real.connect(address, {
        ...handlers,
        onData(chunk) {
          // An invalid message makes the SDK's own handler throw.
          handlers.onData(trapSprings(trap, "message") ? chunk.fill(0xff, 8) : chunk);
          if (trapSprings(trap, "broken")) socket.close();
        },
      });
      return {
        write(parts, onWritten) {
          trap.at("write");
          socket.write(parts, onWritten);
        },
        close() {
          socket.close();
          trap.at("close");
        },
      };
    },
  };
}

function trapSprings(trap: Trap, name: string): boolean {
  try {
    trap.at(name);
    return false;
  } catch {
    return true;
  }
}

/** Sends, reads, flushes and closes. Resolves to the outcome of every call. */
async function use(client: ClientApi, cluster: FakeCluster, trap: Trap): Promise<unknown[]> {
  const producer = client.producer({
    deliveryTimeoutMs: 1_000,
    compression: "gzip",
    partitioner: ({ partitionCount }) => {
      trap.at("partitioner");
      return partitionCount - 1;
    },
  });
  const consumer = client.consumer({ from: 0, fetchBytes: 1_000 });
  const topic = { name: "t", value: trappedSerde(trap) } as const;
  const pending: Promise<unknown>[] = [];
  const begin = (act: () => Promise<unknown>): void => void pending.push(attempted(act));
  const read = async (): Promise<void> => {
    let count = 0;
    for await (const { value } of consumer.subscribe([topic])) {
      if (value !== null && ++count === 30) break;
    }
  };
  begin(read);
  for (let i = 0; i < 20; i++) begin(() => producer.send(topic, { key: `${i}`, value: "x" }));
  begin(() => producer.sendMany(topic, trappedRecords(trap)));
  begin(() => producer.ready("t"));
  begin(() => client.admin().listTopics());
  await new Promise((resolve) => setTimeout(resolve, 40));
  cluster.moveLeader("t", 1, 0);
  begin(() => producer.flush());
  begin(() => producer.send(topic, { value: "x".repeat(100_000) }));
  await new Promise((resolve) => setTimeout(resolve, 40));
  begin(() => client.close({ timeoutMs: 100 }));
  return Promise.all(pending);
}

async function attempted(act: () => Promise<unknown>): Promise<unknown> {
  try {
    return await act();
  } catch (error) {
    return error;
  }
}

function trappedSerde(trap: Trap) {
  return {
    serialize: (text: string) => {
      trap.at("serialize");
      return text;
    },
    deserialize: (bytes: Uint8Array) => {
      trap.at("deserialize");
      return new TextDecoder().decode(bytes);
    },
  };
}

function* trappedRecords(trap: Trap) {
  for (let i = 0; i < 10; i++) {
    trap.at("iterable");
    yield { value: `${i}` };
  }
}

const collaborators = [
  "after",
  "soon",
  "rng",
  "connect",
  "message",
  "broken",
  "write",
  "close",
  "partitioner",
  "serialize",
  "deserialize",
  "iterable",
];

describe.each(collaborators)("%s", (name) => {
  test.each([1, 2, 3, 5, 9])("its call number %i throws", async (number) => {
    using cluster = await FakeCluster.start(2);
    cluster.createTopic("t", 2);
    const trap = new Trap(name, number);
    const client = new ClusterClient(
      { bootstrap: cluster.bootstrap, requestTimeoutMs: 1_000 },
      trapped(trap),
    );
    const outcomes = await Promise.race([
      use(client, cluster, trap),
      new Promise((resolve) => setTimeout(resolve, 4_000, "some promise never settled")),
    ]);
    expect(outcomes).toBeInstanceOf(Array);
    const unexpected = (outcomes as unknown[]).filter(
      (outcome) =>
        outcome instanceof Error &&
        !(outcome instanceof SordiniError) &&
        !outcome.message.endsWith("has thrown"),
    );
    expect(unexpected).toEqual([]);
  });
});
