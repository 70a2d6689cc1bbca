// Prints the fastest round trip on a connection that was opened before the delays, and the fastest
// sync, in ms. A busy machine can only lengthen them, so the test can rely on their lower bounds.

import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { run } from "@sordini/compat/install";
import { prepareCloud } from "../../src/versus-kafka/cloud.ts";

const timeSyncs = `Math.min(...[fs.fsyncSync, fs.fdatasyncSync].map((sync) => {
  const file = fs.openSync(os.tmpdir());
  sync(file);
  const startedMs = performance.now();
  sync(file);
  return performance.now() - startedMs;
}))`;

using cloud = await prepareCloud();
await using server = createServer((peer) => peer.pipe(peer)).listen(0, "127.0.0.1");
await once(server, "listening");
const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
await once(socket, "connect");

const delays = await cloud.slowDown();
const roundTripMs = await fastestRoundTripMs();
const syncMs = Number(await run("env", [...cloud.launcher, process.execPath, "-p", timeSyncs]));
await delays[Symbol.asyncDispose]();
const afterwardsMs = await fastestRoundTripMs();
socket.end();
process.stdout.write(JSON.stringify({ roundTripMs, syncMs, afterwardsMs }));

async function fastestRoundTripMs(): Promise<number> {
  const times: number[] = [];
  while (times.length < 200) {
    const startedMs = performance.now();
    socket.write("x");
    await once(socket, "data");
    times.push(performance.now() - startedMs);
  }
  return Math.min(...times);
}
