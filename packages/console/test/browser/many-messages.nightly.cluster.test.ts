import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { apis, encodeRequest } from "@sordini/wire";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { buildBatch } from "../messages/logs.ts";
import { type ConsoleFixture, describeConsole, screenshot } from "./harness.ts";
import { measureCpu } from "./measure.ts";

const recordsPerSecond = 50_000;
const partitions = 10;
const recordsPerBatch = 250;

/** Resolves to the duration of each frame of the next ten seconds, in ascending order. */
const framesScript = `(async () => {
  const durations = [];
  const start = await new Promise(requestAnimationFrame);
  for (let last = start; last < start + 10_000; ) {
    const now = await new Promise(requestAnimationFrame);
    durations.push(now - last);
    last = now;
  }
  return durations.sort((a, b) => a - b);
})()`;

// The times depend on the machine, so the tests report them and assert only what the page shows.
describeConsole("the Messages page of large topics", {}, (fixture) => {
  test("a live tail of 50,000 records a second says that it samples, and keeps up", async () => {
    await fixture.client.admin().createTopics([{ name: "fast", partitions }]);
    const page = await fixture.open("/ui/topics/fast?live=1");
    await page.getByText("Live", { exact: true }).waitFor();
    {
      await using _ = await startProducing(fixture, "fast");
      await page.getByText(/Sampling: showing 1 in/).waitFor();
      const [startOffsets, startMs] = [await countOffsets(fixture, "fast"), performance.now()];
      const readCpuMs = await measureCpu(page);
      const frames = await page.evaluate<number[]>(framesScript);
      const cpuMs = await readCpuMs();
      const offsets = (await countOffsets(fixture, "fast")) - startOffsets;
      const seconds = (performance.now() - startMs) / 1000;
      const status = (await page.locator(".messages-status").innerText()).replaceAll("\n", " | ");
      const [median, slow, slowest] = [0.5, 0.99, 1].map((fraction) =>
        frames[Math.floor(fraction * (frames.length - 1))]?.toFixed(1),
      );
      process.stderr.write(`At ${Math.round(offsets / seconds)} records a second, a frame took `);
      process.stderr.write(`${median} ms (median), ${slow} ms (p99) and at most ${slowest} ms. `);
      process.stderr.write(`The page's main thread used ${Math.round(cpuMs / seconds)} ms of CPU `);
      process.stderr.write(`time a second. The page showed: ${status}\n`);
      expect(status).toContain("Sampling: showing 1 in");
      expect(await page.getByRole("row").count()).toBeLessThan(100);
      await screenshot(page, "messages-fast");
    }
    await using producer = fixture.client.producer();
    await page.getByText("Sampling").waitFor({ state: "detached" });
    await producer.send("fast", { key: "last", value: "" });
    await expect.poll(() => firstKey(page)).toBe("last");
  });

  test("pages through a topic with 1,000 partitions", async () => {
    await fixture.client.admin().createTopics([{ name: "wide", partitions: 1000 }]);
    await using producer = fixture.client.producer();
    const startMs = Date.now() - 60_000;
    const records = Array.from({ length: 50_000 }, (_, n) => {
      return { key: `key-${n}`, value: `value-${n}`, timestampMs: startMs + n };
    });
    await producer.sendMany("wide", records);

    const page = await fixture.open("/ui/topics/wide?limit=50");
    for (const newest of [49_999, 49_949, 49_899, 49_849]) {
      await expect.poll(() => firstKey(page)).toBe(`key-${newest}`);
      await page.getByRole("button", { name: "Older" }).first().click();
    }
    const times = await page.evaluate<number[]>(`performance.getEntriesByType("resource")
      .filter(({ name }) => name.endsWith("messages.page"))
      .map(({ duration }) => Math.round(duration))`);
    process.stderr.write(`Pages of 1,000 partitions took ${times.join(", ")} ms.\n`);
  });
});

function firstKey(page: Page): Promise<string> {
  return page.locator("tbody td:nth-child(4)").first().innerText();
}

async function countOffsets({ client }: ConsoleFixture, topic: string): Promise<number> {
  const all = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  const ends = await client.admin().listOffsets(all, "latest");
  return ends.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}

/** Sends the same Produce request at a steady rate, which costs this process almost nothing. */
async function startProducing({ client }: ConsoleFixture, name: string): Promise<AsyncDisposable> {
  const request = buildProduceRequest(name);
  const intervalMs = (1000 * partitions * recordsPerBatch) / recordsPerSecond;
  const { brokers } = await client.admin().describeCluster();
  const socket = connect({ host: brokers[0]!.host, port: brokers[0]!.port });
  const stop = new AbortController();
  const produce = async () => {
    for (let dueMs = performance.now(); !stop.signal.aborted; dueMs += intervalMs) {
      await delay(Math.max(0, dueMs - performance.now()));
      if (!socket.write(request)) await once(socket, "drain");
    }
    await once(socket.end(), "close");
  };
  const producing = produce();
  return {
    [Symbol.asyncDispose]: () => {
      stop.abort();
      return producing;
    },
  };
}

/** Returns a request with one batch for each partition. With acks=0, it has no response. */
function buildProduceRequest(name: string): Uint8Array {
  const flights = Array.from({ length: recordsPerBatch }, (_, id) => ({
    key: `flight-${id}`,
    value: JSON.stringify({ id, from: "SFO", to: "JFK", note: "on time ".repeat(6) }),
    timestampMs: Date.now(),
  }));
  const records = buildBatch(0, flights);
  const partitionData = Array.from({ length: partitions }, (_, index) => ({ index, records }));
  const header = { apiVersion: 12, correlationId: 0, clientId: "flood" };
  const request = { acks: 0, timeoutMs: 30_000, topicData: [{ name, partitionData }] };
  return Buffer.concat(encodeRequest(apis.produce, header, request));
}
