// This file imitates a cloud's disks and network. The delays are switched on and off while the
// clusters run, so that Kafka needs no second warm-up. They apply below both systems and the
// client, and so also to replication and to connections that are already open.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, rmSync, writeFileSync } from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "@sordini/compat/install";

/** The time that is added to every sync, and to every round trip. */
export const cloudDelays = { syncMs: 2, roundTripMs: 1 } as const;

/** The command prefix that gives a process a network namespace of its own. */
export const inPrivateNetwork: readonly string[] =
  process.getuid?.() === 0 ? ["unshare", "--net"] : ["unshare", "--net", "--map-root-user"];

export interface Cloud extends Disposable {
  /** The command prefix for a process whose syncs can be delayed. */
  readonly launcher: readonly string[];
  /** Switches the delays on, until the result is disposed of. */
  slowDown(): Promise<AsyncDisposable>;
}

/**
 * Brings up the loopback device, and prepares the delays. Throws unless this process was started
 * with `inPrivateNetwork`, so that the machine's own network is never changed.
 */
export async function prepareCloud(): Promise<Cloud> {
  if (Object.keys(networkInterfaces()).length > 0) {
    throw new Error("Packets can only be delayed in a new network namespace");
  }
  using stack = new DisposableStack();
  const directory = stack.use(mkdtempDisposableSync(join(tmpdir(), "sordini-cloud-"))).path;
  const switchFile = join(directory, "slow");
  const compile = async (name: string, flags: readonly string[]): Promise<string> => {
    const source = join(import.meta.dirname, "..", "..", "cloud", `${name}.c`);
    await run("cc", ["-O2", ...flags, "-o", join(directory, name), source]);
    return join(directory, name);
  };
  const macros = [`-DSWITCH_FILE="${switchFile}"`, `-DSYNC_US=${cloudDelays.syncMs * 1000}`];
  const library = await compile("slow-sync", ["-shared", "-fPIC", ...macros]);
  const program = await compile("slow-link", [`-DONE_WAY_US=${cloudDelays.roundTripMs * 500}`]);
  const link = spawn(program, { stdio: ["pipe", "pipe", "inherit"] });
  stack.defer(() => void link.kill());
  await once(link.stdout, "readable");
  await configure("ip link set lo up");
  await configure("ip link set slow mtu 65535 txqueuelen 10000 up");
  // Without these settings, the kernel drops packets from 127.0.0.1 that arrive on another device.
  const settings = { route_localnet: "1", accept_local: "1", rp_filter: "0" };
  for (const [name, value] of Object.entries(settings)) {
    writeFileSync(`/proc/sys/net/ipv4/conf/all/${name}`, value);
    writeFileSync(`/proc/sys/net/ipv4/conf/slow/${name}`, value);
  }
  const kept = stack.move();
  return {
    launcher: ["env", `LD_PRELOAD=${library}`],
    slowDown: () => slowDown(switchFile),
    [Symbol.dispose]: () => kept.dispose(),
  };
}

async function slowDown(switchFile: string): Promise<AsyncDisposable> {
  await using stack = new AsyncDisposableStack();
  writeFileSync(switchFile, "");
  stack.defer(() => rmSync(switchFile));
  await configure("tc qdisc add dev lo clsact");
  stack.defer(() => configure("tc qdisc del dev lo clsact"));
  const redirectAll = "u32 match u32 0 0 action mirred egress redirect dev slow";
  await configure(`tc filter add dev lo egress protocol ip ${redirectAll}`);
  return stack.move();
}

async function configure(command: string): Promise<void> {
  const [program = "", ...args] = command.split(" ");
  await run(program, args);
}
