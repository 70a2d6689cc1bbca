import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { newestMetadataVersion } from "@sordini/metadata";
import { freePorts } from "@sordini/testing";
import { afterEach, expect, test } from "vitest";

// Data directories that version 0.1 wrote, packed as it left them: what is in them stays readable.
// Each holds topics "plain" (20 records with keys and headers in two partitions), "packed" (50, in
// gzip) and "limited" (one, with topic settings), and a topic "gone" was deleted.

const main = fileURLToPath(import.meta.resolve("@sordini/server/main"));
const fixtures = join(import.meta.dirname, "fixtures/data-0.1");
const undo: (() => void)[] = [];

afterEach(() => {
  for (const each of undo.splice(0).toReversed()) each();
});

/** A folder with what is packed under that name, as `data` in it. */
function unpacked(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), "sordini-upgrade-"));
  undo.push(() => rmSync(folder, { recursive: true, force: true }));
  execFileSync("tar", ["xzf", join(fixtures, `${name}.tar.gz`), "-C", folder]);
  return join(folder, name);
}

async function start(data: string): Promise<{ bootstrap: string; server: ChildProcess }> {
  const [clients, controller] = await freePorts(2);
  const settings = [
    "process.roles=broker,controller",
    "node.id=1",
    `controller.quorum.voters=1@127.0.0.1:${controller}`,
    `listeners=GRPC://127.0.0.1:${clients},CONTROLLER://127.0.0.1:${controller}`,
    `log.dirs=${data}`,
  ];
  const config = `${data}.properties`;
  writeFileSync(config, `${settings.join("\n")}\n`);
  const server = spawn(process.execPath, [main, "--config", config], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  undo.push(() => server.kill("SIGKILL"));
  const [line] = await once(server.stdout, "data");
  expect(String(line)).toContain("of cluster 4L6g3nShT-eMCtK--X86sw serves");
  return { bootstrap: `127.0.0.1:${clients}`, server };
}

async function valuesOf(client: Client, topic: string): Promise<string[]> {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const values: string[] = [];
  for await (const { value } of consumer.subscribe([topic])) {
    values.push(Buffer.from(value ?? []).toString());
  }
  return values.toSorted();
}

const numbered = (word: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${word} ${i}`).toSorted();

test.each(["clean", "killed"])(
  "a data directory of 0.1 opens with every record: %s",
  async (name) => {
    const data = unpacked(name);
    for (const extra of [0, 1]) {
      const { bootstrap, server } = await start(data);
      const client = new Client({ bootstrap });
      const metadataVersion = extra === 0 ? 1 : newestMetadataVersion;
      expect(await client.admin().describeCluster()).toMatchObject({ metadataVersion });
      expect(await client.admin().finalizeMetadataVersion()).toBe(newestMetadataVersion);
      expect(await valuesOf(client, "plain")).toEqual(numbered("plain", 20));
      expect(await valuesOf(client, "packed")).toEqual(numbered("packed", 50));
      expect(await valuesOf(client, "limited")).toEqual(numbered("limited", 1 + extra));
      const topics = (await client.admin().listTopics()).map((topic) => topic.name);
      expect(topics).not.toContain("gone");
      await using producer = client.producer();
      await producer.send("limited", { value: `limited ${1 + extra}` });
      await producer.close();
      await client.close();
      server.kill("SIGTERM");
      await once(server, "exit");
    }
  },
);
