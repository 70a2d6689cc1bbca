// Usage: node --expose-gc measure.ts BOOTSTRAP PATTERN USES
// Warms a pattern up, repeats it, and prints what it has left behind as JSON.
import { subscribe } from "node:diagnostics_channel";
import { getEventListeners, setMaxListeners } from "node:events";
import type { Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { getHeapSpaceStatistics } from "node:v8";
import { Client } from "../../src/index.ts";
import { patterns } from "./patterns.ts";

const [bootstrap = "", name = "", uses = ""] = process.argv.slice(2);
const { run, concurrency } = patterns[name as keyof typeof patterns];
const { signal } = new AbortController();
setMaxListeners(0, signal);
let connections = 0;
subscribe("net.client.socket", (message) => {
  connections++;
  (message as { socket: Socket }).socket.once("close", () => connections--);
});

await using client = new Client({ bootstrap });
await client.admin().createTopics([{ name, partitions: 1 }], { ifNotExists: true });
await client.producer().send(name, { value: "1" });
let index = 0;
const before = await measureAfter(concurrency * 10);
const after = await measureAfter(Number(uses));
const listeners = getEventListeners(signal, "abort").length;
const result = { grownBytes: after.bytes - before.bytes, connections, listeners };
process.stdout.write(JSON.stringify({ ...result, connectionsBefore: before.connections }));

async function measureAfter(count: number) {
  const end = index + count;
  const repeat = async (id: string): Promise<void> => {
    while (index < end) await run({ client, bootstrap, name, id, index: index++, signal });
  };
  await Promise.all(Array.from({ length: concurrency }, (_, slot) => repeat(`${name}-${slot}`)));
  // Sockets and array buffers are released in later ticks.
  for (let round = 0; round < 3; round++) {
    await setImmediate();
    (globalThis.gc as () => void)();
  }
  // Compiled code keeps growing while V8 optimizes, so it is left out.
  const spaces = getHeapSpaceStatistics().filter((space) => !/code|trusted/.test(space.space_name));
  const heapBytes = spaces.reduce((sum, space) => sum + space.space_used_size, 0);
  return { bytes: heapBytes + process.memoryUsage().arrayBuffers, connections };
}
