// `npm run test:kafka` runs this file against Apache Kafka.

import { Client } from "@sordini/client";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { describeBrowser } from "@sordini/console/test-browser";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Sordini } from "./support/binary.ts";

const topic = "browser-orders";
const group = "browser-billing";

describeBrowser("sordini console", (open) => {
  let cluster: TestCluster;
  let client: Client;
  let command: Sordini;
  beforeAll(async () => {
    cluster = await startCluster({ brokers: 1 });
    command = new Sordini(["console", "-b", cluster.bootstrap]);
    client = new Client(cluster.clientOptions);
    await client.admin().createTopics([{ name: topic, partitions: 1 }]);
    const values = ['{"city":"Z\\u00fcrich"}', '{"city":"Bern"}', '{"city":"Zürich"}'];
    await client.producer().sendMany(
      topic,
      values.map((value) => ({ value })),
    );
    await client.admin().resetGroupOffsets(group, { to: "earliest", topics: [topic] });
    await vi.waitUntil(() => command.stdout.endsWith("\n"), { timeout: 60_000 });
  });
  afterAll(async () => {
    await command?.[Symbol.asyncDispose]();
    await client?.close();
    await cluster?.close();
  });
  const openPath = (path: string) => {
    const printed = new URL(command.stdout);
    return open(new URL(path + printed.hash, printed));
  };

  test("every page that it links to loads without a failure", async () => {
    const page = await openPath("/ui/");
    const navigation = page.getByRole("navigation", { name: "Main" });
    await navigation.waitFor();
    const paths = new Set(["/ui/", `/ui/groups/${group}`, `/ui/topics/${topic}/messages`]);
    for (const path of paths) {
      await page.goto(new URL(path, page.url()).href);
      await navigation.waitFor();
      await expect.poll(() => page.locator(".loading").count()).toBe(0);
      const text = await page.getByRole("main").innerText();
      expect(`${path}: ${text}`).not.toMatch(
        /request failed|not found|needs a Sordini|undefined|NaN/i,
      );
      for (const link of await page.locator("nav a").all()) {
        paths.add((await link.getAttribute("href"))!);
      }
    }
    expect(paths).toContain("/ui/cluster/quorum");
    expect(paths.has("/ui/cluster/events")).toBe(!isKafka);
  });

  test("a search finds both spellings of a name", async () => {
    const page = await openPath(`/ui/topics/${topic}/messages`);
    await page.getByRole("cell", { name: "Bern" }).waitFor();
    await page.getByRole("searchbox").fill("Zürich");
    await page.keyboard.press("Enter");
    await expect.poll(() => page.getByRole("cell", { name: "Bern" }).count()).toBe(0);
    await expect.poll(() => page.getByRole("cell", { name: "Zürich" }).count()).toBe(2);
  });
});
