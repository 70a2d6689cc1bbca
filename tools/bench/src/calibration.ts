import { once } from "node:events";
import { closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import net from "node:net";
import os from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { systemCrc32c } from "@sordini/server";
import { Latency, rounded } from "./latency.ts";
import { clientFlags } from "./tune-client.ts";

/**
 * The raw speed of the machine at the time of a run, measured without Sordini. The results of two
 * runs are comparable only if their calibrations agree.
 */
export interface Calibration {
  /** The throughput of one TCP connection with 1 MiB writes, read by another thread. */
  readonly loopbackMbPerS: number;
  /** The throughput of 64 KiB writes to a preallocated file, each followed by fdatasync. */
  readonly diskMbPerS: number;
  readonly diskSyncP50Ms: number;
  /** The checksum throughput in 10^9 bytes per second, over 1 MiB that is in the CPU cache. */
  readonly crc32cGbPerS: number;
  readonly memcpyGbPerS: number;
  /** The load averages over 1, 5 and 15 minutes. */
  readonly loadAverage: readonly number[];
  readonly node: string;
  readonly cpus: number;
  readonly cpuModel: string;
  /** The V8 flags of the benchmark process, which is the client. */
  readonly clientFlags: string;
}

const mebi = 1 << 20;

/** Measures the machine, which takes about a second. */
export async function calibrate(): Promise<Calibration> {
  const loadAverage = os.loadavg().map(rounded);
  const from = new Uint8Array(mebi).fill(7);
  const to = new Uint8Array(mebi);
  return {
    loopbackMbPerS: rounded(await loopbackMbPerS(1024)),
    ...measureDisk(400),
    crc32cGbPerS: rounded(gbPerS(300, () => systemCrc32c(from))),
    memcpyGbPerS: rounded(gbPerS(3000, () => to.set(from))),
    loadAverage,
    node: process.version,
    cpus: os.availableParallelism(),
    cpuModel: os.cpus()[0]?.model ?? "unknown",
    clientFlags: [...new Set([...process.execArgv, clientFlags])].join(" "),
  };
}

/** Formats a calibration as two lines of text. */
export function describeCalibration(calibration: Calibration): string {
  const { loopbackMbPerS, diskMbPerS, diskSyncP50Ms, loadAverage } = calibration;
  const { crc32cGbPerS, memcpyGbPerS, node, cpus, cpuModel } = calibration;
  return [
    `loopback ${loopbackMbPerS} MB/s, ` +
      `disk ${diskMbPerS} MB/s (64 KiB + fdatasync, p50 ${diskSyncP50Ms} ms), ` +
      `CRC-32C ${crc32cGbPerS} GB/s, memcpy ${memcpyGbPerS} GB/s`,
    `load average ${loadAverage.join(" ")} at the start, Node ${node}, ` +
      `${cpus} x ${cpuModel}, client with ${calibration.clientFlags}`,
  ].join("\n");
}

async function loopbackMbPerS(mebibytes: number): Promise<number> {
  const server = net.createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as net.AddressInfo;
  const connected = once(server, "connection");
  const sink = new Worker(new URL("./loopback-sink.ts", import.meta.url), { workerData: port });
  const [socket] = (await connected) as [net.Socket];
  const bytes = new Uint8Array(mebi);
  const closed = once(socket.resume(), "close");
  const startedMs = performance.now();
  for (let i = 0; i < mebibytes; i++) {
    if (!socket.write(bytes)) await once(socket, "drain");
  }
  socket.end();
  await closed; // The receiver closes the connection once it has read everything.
  const seconds = (performance.now() - startedMs) / 1000;
  await sink.terminate();
  server.close();
  return (mebibytes * mebi) / 1e6 / seconds;
}

function measureDisk(count: number): { diskMbPerS: number; diskSyncP50Ms: number } {
  const directory = mkdtempSync(join(os.tmpdir(), "sordini-bench-"));
  const file = openSync(join(directory, "calibration"), "w");
  const bytes = new Uint8Array(64 << 10).fill(7);
  try {
    for (let i = 0; i < count; i++) writeSync(file, bytes, 0, bytes.length, i * bytes.length);
    fdatasyncSync(file);
    const syncs = new Latency();
    const startedMs = performance.now();
    for (let i = 0; i < count; i++) {
      writeSync(file, bytes, 0, bytes.length, i * bytes.length);
      const writtenMs = performance.now();
      fdatasyncSync(file);
      syncs.record(performance.now() - writtenMs);
    }
    const seconds = (performance.now() - startedMs) / 1000;
    return {
      diskMbPerS: rounded((count * bytes.length) / 1e6 / seconds),
      diskSyncP50Ms: rounded(syncs.percentileMs(50) ?? 0),
    };
  } finally {
    closeSync(file);
    rmSync(directory, { recursive: true });
  }
}

function gbPerS(mebibytes: number, work: () => void): number {
  for (let i = 0; i < 50; i++) work(); // This warms up the JIT compiler and the CPU cache.
  const startedMs = performance.now();
  for (let i = 0; i < mebibytes; i++) work();
  return (mebibytes * mebi) / 1e6 / (performance.now() - startedMs);
}
