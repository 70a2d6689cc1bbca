import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { describeConsole } from "./harness.ts";

const recordCount = 1_500;

describeConsole("an export while a broker is killed", { brokers: 3 }, (fixture) => {
  test.each([
    {
      name: "replicated",
      placement: [
        [3, 1, 2],
        [2, 1, 3],
      ],
      outcomes: [[], [0]],
    },
    { name: "unreplicated", placement: [[3], [2]], outcomes: [[0]] },
  ])("of a topic that is $name is complete, or says what it lacks", async (each) => {
    const { client, cluster } = fixture;
    const { name, placement, outcomes } = each;
    await cluster.start();
    const assignments = placement.map((replicas, partition) => ({ partition, replicas }));
    await client.admin().createTopics([{ name, assignments }]);
    await using producer = client.producer({ compression: "none" });
    const value = "x".repeat(20_000);
    const records = Array.from({ length: recordCount }, (_, n) => ({ value, partition: n % 2 }));
    await producer.sendMany(name, records);

    const page = await fixture.open(`/ui/topics/${name}?dialog=export`);
    // The response is larger than all buffers, so the export waits while its reader does.
    await page.exposeFunction("killBroker", () => cluster.node(3).kill());
    await page.evaluate(`{
      const original = fetch;
      globalThis.fetch = async (url, options) => {
        const response = await original(url, options);
        if (!String(url).endsWith("messages.export")) return response;
        let length = 0;
        const transform = async (chunk, controller) => {
          if (length <= 100_000 && (length += chunk.length) > 100_000) await killBroker();
          controller.enqueue(chunk);
        };
        const body = response.body.pipeThrough(new TransformStream({ transform }));
        return new Response(body, response);
      };
    }`);
    const dialog = page.getByRole("dialog");
    // The result may be a toast, which disappears while the browser is still saving the file.
    const [file, result] = await Promise.all([
      page.waitForEvent("download"),
      page.getByText(/Exported [\d,]+ records/).innerText(),
      dialog.getByRole("button", { name: "Export" }).click(),
    ]);
    const lines = (await readFile(await file.path(), "utf8")).trimEnd().split("\n");
    expect(new Set(lines).size).toBe(lines.length);
    const countOf = (partition: number) =>
      lines.filter((line) => line.startsWith(`{"partition":${partition},`)).length;
    const incomplete = [0, 1].filter((partition) => countOf(partition) < recordCount / 2);
    expect(outcomes).toContainEqual(incomplete);
    expect(result).toContain(`Exported ${lines.length.toLocaleString("en")} records.`);
    const warning = dialog.getByText("Partition 0 could not be read completely");
    expect(await warning.count()).toBe(incomplete.length);
  });

  test("a search of only a lost partition does not say that no record matches", async () => {
    const { client, cluster } = fixture;
    await cluster.start();
    const admin = client.admin();
    await admin.createTopics([{ name: "lost", assignments: [{ partition: 0, replicas: [3] }] }]);
    await cluster.node(3).kill();
    const leaderOf = async () => (await admin.describeTopics(["lost"]))[0]?.partitions[0]?.leader;
    await expect.poll(leaderOf).toBeNull();
    const page = await fixture.open("/ui/topics/lost?search=x");
    await page.getByText("Nothing found in the records that could be read").waitFor();
  });
});
