import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json, string } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const orders = { name: "orders", key: string, value: json<{ atMs: number }>() } as const;
const customers = { name: "customers", key: string, value: string } as const;
const sales = { name: "sales", key: string, value: json<number>() } as const;
const late = { name: "late-orders", key: string, value: string } as const;

const shop = topology("shop", ({ stream, table }) => {
  stream(orders, { time: (order) => order.atMs })
    .leftJoin(table(customers), (_, country) => country ?? "unknown")
    .keyBy("by-country", (country) => country)
    .window(tumbling({ sizeMs: 60_000, graceMs: 0 }), { late })
    .count("per-minute")
    .closed()
    .to(sales);
});

const patient = { timeout: 60_000 };
const visit = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);
const statOf = (page: Page, label: string) =>
  page.locator(".stat", { hasText: label }).locator(".stat-value").innerText();

describeConsole("the pages of Streams apps", { secure: true }, (fixture) => {
  beforeAll(async () => {
    const names = [orders.name, customers.name, sales.name, late.name, "failed-orders"];
    await fixture.client.admin().createTopics(names.map((name) => ({ name, partitions: 2 })));
  });

  test("a running app shows its topology and its progress, and cannot be reset", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    const options = { stateDir: directory.path, deadLetter: "failed-orders", idlePartitionMs: 100 };
    await using app = await shop.start(fixture.client, options);
    await using producer = fixture.client.producer();
    const order = (ageMs: number) =>
      producer.send(orders, { key: "ada", value: { atMs: Date.now() - ageMs } });
    await order(300_000);
    await order(0);
    await producer.send(orders.name, { key: "ada", value: "not JSON" });
    const page = await fixture.open("/ui/apps");
    await using consumer = fixture.client.consumer({ from: "earliest" });
    for await (const _ of consumer.subscribe(sales)) break;
    await order(300_000);
    await expect.poll(() => app.counts.late, patient).toBe(1);
    await page.reload();
    await page.getByText("Running").waitFor();
    await screenshot(page, "apps");

    const layoutRequest = page.waitForRequest(/layout-/);
    await page.getByRole("link", { name: "shop" }).click();
    await layoutRequest;
    await page.getByRole("group", { name: "Topology" }).getByText('count "per-minute"').waitFor();
    expect(await statOf(page, "Late records")).toBe("1");
    expect(await statOf(page, "Dead letters")).toBe("1");
    await expect.poll(() => statOf(page, "Watermark"), patient).toMatch(/\d\d:\d\d/);
    await expectAccessible(page);
    await screenshot(page, "app");

    await page.getByRole("button", { name: "Reset app" }).click();
    await page.getByText("it has 1 running instance").waitFor();
  });

  test("internal topics are hidden, name their app, and take no records", async () => {
    const page = await fixture.open("/ui/topics");
    await page.getByRole("link", { name: "sales" }).waitFor();
    expect(await page.getByRole("link", { name: "shop-" }).count()).toBe(0);
    await page.getByLabel("Show internal topics").check();
    await page.getByRole("row", { name: "shop-metadata" }).getByText("App: shop").waitFor();
    await screenshot(page, "app-topics");
    await page.getByRole("link", { name: "shop-per-minute-changelog" }).click();
    await page.getByText("an internal topic of the Streams app").waitFor();
    expect(await page.getByRole("button", { name: "Produce" }).count()).toBe(0);
    await screenshot(page, "app-changelog");
    await visit(page, "/ui/topics/shop-metadata");
    await page.getByText("The records are not shown").waitFor();
  });

  test("a user who may not read the secret sees a stopped app, but cannot reset it", async () => {
    const consume = ["orders", "customers", "shop-by-country-repartition", "shop-streams-status"];
    const user = await fixture.cluster.security.createUser("viewer", { consume, groups: ["shop"] });
    const page = await fixture.open("/ui/apps/shop", { user });
    await page.getByText("No instance is running").waitFor();
    expect(await statOf(page, "Late records")).toBe("1");
    await page.getByRole("button", { name: "Reset app" }).click();
    await page.getByText("You lack permission").waitFor();
  });

  test("an app's group leads to a reset that includes the state", async () => {
    const admin = fixture.client.admin();
    await admin.resetGroupOffsets("shop", { to: "earliest", topics: [orders.name] });
    const page = await fixture.open("/ui/groups/shop");
    const reset = page.getByRole("link", { name: "Reset app" });
    await reset.waitFor();
    await page.getByText("Lag by partition").waitFor();
    expect(await page.getByRole("button", { name: /Reset offsets|Delete/ }).count()).toBe(0);
    await screenshot(page, "app-group");
    await reset.click();
    await page.getByText("A tool has set the app's offsets").waitFor();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("shop-per-minute-changelog").waitFor();
    await dialog.getByLabel("to confirm").fill("shop");
    await screenshot(page, "app-reset");
    await dialog.getByRole("button", { name: "Reset app" }).click();
    await page.getByText("No Streams apps").waitFor();
    expect((await admin.listTopics()).filter(({ name }) => name.startsWith("shop"))).toEqual([]);
    expect(await admin.listGroupOffsets("shop")).toEqual([]);
  });
});
