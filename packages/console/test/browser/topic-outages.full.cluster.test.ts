import { expect, test } from "vitest";
import { link } from "../../src/ui/routing/links.ts";
import { describeConsole, screenshot } from "./harness.ts";

const patient = { timeout: 60_000 };

describeConsole("the topic pages during an outage", { brokers: 3 }, (fixture) => {
  test("sizes, counts and states are unknown, and the pages say why", async () => {
    await fixture.client.admin().createTopics([
      {
        name: "split",
        assignments: [1, 3].map((nodeId, partition) => ({ partition, replicas: [nodeId] })),
      },
    ]);
    const list = await fixture.open(link("topics"));
    const row = (name: string) => list.getByRole("row").filter({ hasText: name }).innerText();
    await expect.poll(() => row("split"), patient).toMatch(/Online.*0 bytes/s);

    await fixture.cluster.node(3).stop();
    await expect.poll(() => row("split"), patient).toMatch(/Offline.*Unknown/s);
    await list.getByText("all replicas of a partition are offline").waitFor();
    const page = await fixture.open(link("topicPartitions", { topic: "split" }));
    await page.getByText("1 partition without a leader are unknown").waitFor();
    const totals = async () => (await page.locator(".stat-value").allInnerTexts()).slice(2, 4);
    await expect.poll(totals, patient).toEqual(["Unknown", "Unknown"]);
    await screenshot(list, "outage-topics");
    await screenshot(page, "outage-partitions");
  });
});
