import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";

const patiently = { timeout: 30_000 };

/**
 * Runs a program that starts a cluster and never closes it. Its node is paused, so that it cannot
 * end by itself. Resolves once that node is gone.
 */
async function abandon(ending: string, options = "") {
  const temporary = mkdtempSync(join(tmpdir(), "sordini left $over-"));
  onTestFinished(() => rmSync(temporary, { recursive: true }));
  const program = `
    import { startCluster } from "${new URL("../src/index.ts", import.meta.url).href}";
    const cluster = await startCluster({ brokers: 1, ${options} });
    cluster.node(1).signal("SIGSTOP");
    await new Promise((resolve) => process.stdout.write(cluster.bootstrap, resolve));
    ${ending}`;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", program], {
     cwd: temporary, env: { ...process.env, TMPDIR: temporary },
    detached: true, // a process group, as a terminal makes one
    stdio: ["ignore", "pipe", "ignore"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [bootstrap] = await Promise.all([text(child.stdout), once(child, "exit")]);
  await expect.poll(() => knock(Number(bootstrap.split(":")[1])), patiently).toBe("ECONNREFUSED");
  return { temporary, end: child.exitCode ?? child.signalCode };
}

function knock(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => socket.destroy());
    socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code));
    socket.on("close", () => resolve(undefined));
  });
}

test.each([
  ["a test that never came to close it", "", 0],
  ["an exception", "throw new Error();", 1],
  ["process.exit", "process.exit(3);", 3],
  ["Ctrl-C", "process.kill(-process.pid, 'SIGINT');", "SIGINT"],
  ["a runner's SIGKILL", "process.kill(process.pid, 'SIGKILL');", "SIGKILL"],
])("nothing is left after %s, and the program ends as it would", async (_, ending, expected) => {
  const { temporary, end } = await abandon(ending);
  expect(end).toBe(expected);
  const folders = () => readdirSync(temporary).filter((name) => name.includes("sordini-cluster"));
  await expect.poll(folders, patiently).toEqual([]);
});

test("a folder that the user gave is kept", async () => {
  const { temporary } = await abandon("process.exit();", "dataDirectory: 'mine'");
  expect(existsSync(join(temporary, "mine", "node-1", "data"))).toBe(true);
});
