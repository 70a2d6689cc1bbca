import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, inject, onTestFinished, test } from "vitest";

const longTimeout = { timeout: 30_000 };

/**
 * Runs a program that starts a cluster and never closes it. The node is frozen so that it cannot
 * exit by itself. Resolves once the node is gone.
 */
async function abandon(lastStatement: string, options = "") {
  const temporary = mkdtempSync(join(tmpdir(), "sordini left $over-"));
  onTestFinished(() => rmSync(temporary, { recursive: true }));
  const program = `
    import { startCluster } from "${new URL("../src/index.ts", import.meta.url).href}";
    const cluster = await startCluster({ brokers: 1, ${options} });
    cluster.node(1).signal("SIGSTOP");
    await new Promise((resolve) => process.stdout.write(cluster.bootstrap, resolve));
    ${lastStatement}`;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", program], {
    cwd: temporary,
    env: { ...process.env, TMPDIR: temporary },
    detached: true, // A new process group, as a terminal would create.
    stdio: ["ignore", "pipe", "ignore"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [bootstrap] = await Promise.all([text(child.stdout), once(child, "exit")]);
  await expect
    .poll(() => tryConnect(Number(bootstrap.split(":")[1])), longTimeout)
    .toBe("ECONNREFUSED");
  return { temporary, end: child.exitCode ?? child.signalCode };
}

function tryConnect(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => socket.destroy());
    socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code));
    socket.on("close", () => resolve(undefined));
  });
}

const exits = [
  ["a test that forgot to close it", "", 0],
  ["a runner's SIGKILL", "process.kill(process.pid, 'SIGKILL');", "SIGKILL"],
  ["an exception", "throw new Error();", 1],
  ["process.exit", "process.exit(3);", 3],
  ["Ctrl-C", "process.kill(-process.pid, 'SIGINT');", "SIGINT"],
] as const;

// Each case starts a cluster, so the quick tier runs only one normal exit and one kill.
test.each(inject("tier") === "nightly" ? exits : exits.slice(0, 2))(
  "cleans up after %s without changing how the program exits",
  async (_, lastStatement, expected) => {
    const { temporary, end } = await abandon(lastStatement);
    expect(end).toBe(expected);
    const directories = () =>
      readdirSync(temporary).filter((name) => name.includes("sordini-cluster"));
    await expect.poll(directories, longTimeout).toEqual([]);
  },
);

test("keeps a directory that the user supplied", async () => {
  const { temporary } = await abandon("process.exit();", "dataDirectory: 'mine'");
  expect(existsSync(join(temporary, "mine", "node-1", "data"))).toBe(true);
});
