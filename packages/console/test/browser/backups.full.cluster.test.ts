import { renameSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

describeConsole("the views of the object store", { objectStore: true }, (fixture) => {
  test("they create a backup, show where records are, and explain an outage", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "orders", partitions: 2 }]);
    await using producer = fixture.client.producer({ compression: "none" });
    const send = () => producer.send("orders", { value: new Uint8Array(900_000), partition: 0 });
    await send();

    const page = await fixture.open("/ui/cluster/backups");
    await page.getByRole("button", { name: "Back up now" }).click();
    await page.getByRole("button", { name: "Create backup" }).click();
    await page.getByText("Created a backup.").waitFor();
    const [backup] = await admin.listBackups();
    await page.getByRole("row").filter({ hasText: backup!.id }).getByText("Complete").waitFor();
    await page
      .locator(".stat-value")
      .getByText(/ago|now/)
      .waitFor();
    const url = fixture.cluster.objectStoreUrl;
    await page.getByText(url, { exact: true }).waitFor();
    await page.getByText(`sordini restore --from ${url} --cluster`).waitFor();
    await expectAccessible(page);
    await screenshot(page, "backups");
    await page.getByRole("row").filter({ hasText: backup!.id }).getByRole("link").click();
    await page.getByText(`sordini restore --from ${url} --backup ${backup!.id}`).waitFor();

    await page.goto(new URL("/ui/topics/orders/partitions", page.url()).href);
    await page.getByText(/The store has [1-9].* of this topic/).waitFor();
    await screenshot(page, "topic-store");
    const [broker] = await admin.describeObjectStore({ topic: "orders" });
    expect(broker?.partitions).toMatchObject([{ remoteEndOffset: 1 }, { remoteEndOffset: null }]);

    const root = fileURLToPath(fixture.cluster.objectStoreUrl);
    const codes = async () => (await admin.checkHealth()).findings.map(({ code }) => code);
    expect(await codes()).not.toContain("object-store-failing");
    renameSync(root, `${root}-unmounted`);
    // This is enough for an upload to start at once.
    await Promise.all(Array.from({ length: 20 }, send));
    await expect.poll(codes).toContain("object-store-failing");
    await page.goto(new URL("/ui/cluster/backups", page.url()).href);
    await page.getByText(/fails on broker 1: .* Mount it again/).waitFor();
    await screenshot(page, "backups-outage");
  });
});
