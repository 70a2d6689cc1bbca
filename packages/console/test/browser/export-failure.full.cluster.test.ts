import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { describeConsole } from "./harness.ts";

const recordCount = 1_500;

describeConsole("an export while a broker is killed", { brokers: 3 }, (fixture) => {
  test("is complete, or names each partition of which it lacks records", async () => {
    const { client, cluster } = fixture;
    const admin = client.admin();
    // One partition fails over, one is lost, and one is not affected.
    const assignments = [[3, 2], [3], [2]].map((replicas, partition) => ({ partition, replicas }));
    const config = { "min.insync.replicas": "1" };
    await admin.createTopics([{ name: "large", assignments, config }]);
    await using producer = client.producer({ compression: "none" });
    const value = "x".repeat(20_000);
    const records = Array.from({ length: recordCount }, (_, n) => ({ value, partition: n % 3 }));
    await producer.sendMany("large", records);

    const page = await fixture.open("/ui/topics/large?dialog=export");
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
        return new Response(response.body.pipeThrough(new TransformStream({ transform })), response);
      };
    }`);
    const dialog = page.getByRole("dialog");
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      dialog.getByRole("button", { name: "Export" }).click(),
    ]);
    const lines = (await readFile(await file.path(), "utf8")).trimEnd().split("\n");
    expect(new Set(lines).size).toBe(lines.length);
    const countOf = (partition: number) =>
      lines.filter((line) => line.startsWith(`{"partition":${partition},`)).length;
    const incomplete = [0, 1, 2].filter((partition) => countOf(partition) < recordCount / 3);
    expect([[1], [0, 1]]).toContainEqual(incomplete);
    await dialog.getByText(`Exported ${lines.length.toLocaleString("en")} records.`).waitFor();
    await dialog.getByText(new RegExp(`Partitions? ${incomplete.join(", ")} could not`)).waitFor();

    await page.goto(new URL("?partition=1&search=x", page.url()).href);
    await page.getByText("Nothing found in the records that could be read").waitFor();
  });
});
