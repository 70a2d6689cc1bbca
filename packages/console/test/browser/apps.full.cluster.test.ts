import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json, string } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { resetApp, topology, tumbling } from "@sordini/streams";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const orders = { name: "orders", key: string, value: json<{ atMs: number }>() } as const;
const Customer = {
  type: "record",
  name: "Customer",
  fields: [{ name: "country", type: "string" }],
} as const;
const customers = { name: "customers", key: string, value: avro(Customer) } as const;
const sales = { name: "sales", key: string, value: json<number>() } as const;
const late = { name: "late-orders", key: string, value: string } as const;

const shop = topology("shop", ({ stream, table }) => {
  stream(orders, { time: (order) => order.atMs })
    .leftJoin(table(customers), (_, customer) => customer?.country ?? "unknown")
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
const countsOf = (page: Page, label: string) =>
  page.locator(".apps-node", { hasText: label }).locator(".apps-counts span").allInnerTexts();

describeConsole("the pages of Streams apps", { secure: true }, (fixture) => {
  beforeAll(async () => {
    const names = [orders.name, customers.name, sales.name, late.name, "failed-orders"];
    await fixture.client.admin().createTopics(names.map((name) => ({ name, partitions: 2 })));
  });

  test("a running app shows its topology and its progress", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    const options = { stateDir: directory.path, deadLetter: "failed-orders", idlePartitionMs: 100 };
    await using app = await shop.start(fixture.client, options);
    await using producer = fixture.client.producer();
    const order = (ageMs: number) =>
      producer.send(orders, { key: "ada", value: { atMs: Date.now() - ageMs } });
    await producer.send(customers, { key: "bob", value: { country: "Peru" } });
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
    expect(await countsOf(page, "leftJoin")).toEqual(["3 in", "3 out", "3 unmatched"]);
    expect(await countsOf(page, "per-minute")).toContain("1 late");
    expect(await countsOf(page, "sales")).toEqual(["1 written"]);
    await expectAccessible(page);
    await screenshot(page, "app");
  });

  test("a key can be looked up in the table and the windows of a stopped app", async () => {
    const page = await fixture.open("/ui/apps/shop");
    await page.getByRole("button", { name: "Look up a key in customers" }).click();
    const dialog = page.getByRole("dialog");
    for (const [key, expected] of Object.entries({ eve: "The store has no value", bob: "Peru" })) {
      await dialog.getByLabel("Key", { exact: true }).fill(key);
      await page.keyboard.press("Enter");
      await dialog.getByText(expected).waitFor();
    }
    await expectAccessible(page);
    await screenshot(page, "app-lookup");

    // The first of the key's two windows has closed.
    await visit(page, "/ui/apps/shop?store=per-minute&key=unknown");
    await dialog.getByRole("heading", { name: /:00 to / }).waitFor();
    expect(await dialog.locator(".messages-section pre").allInnerTexts()).toEqual(["1"]);
  });

  test("the dialog that adds partitions names the app that would stop", async () => {
    const page = await fixture.open("/ui/topics/orders/partitions");
    await page.getByRole("button", { name: "Add partitions" }).click();
    await page.getByText('Streams app "shop" would stop').waitFor();
  });

  test("the overview leads to a crashed app and its error", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    await using app = await shop.start(fixture.client, { stateDir: directory.path });
    await using producer = fixture.client.producer();
    const sent = producer.send(orders.name, { key: "ada", value: "not JSON" });
    await Promise.all([sent, expect(app.stopped).rejects.toMatchObject({ code: "RECORD_FAILED" })]);
    const page = await fixture.open("/ui/");
    const apps = page.getByRole("table", { name: "Apps" });
    await apps.getByText("Crashed").waitFor();
    await page.getByText("Streams apps have crashed").first().waitFor();
    await screenshot(page, "app-overview");
    await apps.getByRole("link", { name: "shop" }).click();
    await page.getByText("The app has crashed").waitFor();
    await page.getByText("RECORD_FAILED").waitFor();
    await screenshot(page, "app-crashed");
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

  test("a user who may not read the secret sees a stopped app, but not its state", async () => {
    const consume = ["orders", "customers", "shop-by-country-repartition", "shop-streams-status"];
    const user = await fixture.cluster.security.createUser("viewer", { consume, groups: ["shop"] });
    const page = await fixture.open("/ui/apps/shop", { user });
    await page.getByText("No instance is running").waitFor();
    expect(await statOf(page, "Late records")).toBe("1");
    await page.getByRole("button", { name: "Reset app" }).click();
    await page.getByText("sordini streams reset shop").waitFor();
    await visit(page, "/ui/apps/shop?store=customers&key=bob");
    await page.getByRole("dialog").getByText("You lack permission").waitFor();
  });

  test("an app's group leads to the command that resets the app", async () => {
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
    await dialog.getByText("sordini streams reset shop").waitFor();
    await screenshot(page, "app-reset");
    await resetApp(fixture.client, "shop");
    await visit(page, "/ui/apps");
    await page.getByText("No Streams apps").waitFor();
    expect((await admin.listTopics()).filter(({ name }) => name.startsWith("shop"))).toEqual([]);
    expect(await admin.listGroupOffsets("shop")).toEqual([]);
  });

  test("a deployment shows which stores are retired, and which are catching up", async () => {
    await fixture.client.admin().createTopics([{ name: "clicks", partitions: 1 }]);
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    await using producer = fixture.client.producer();
    await producer.send("clicks", { key: "ada", value: "1" });
    const deploy = (store: string, ready: Promise<number>) =>
      topology("site", ({ stream }) => {
        stream("clicks").count("kept");
        stream("clicks")
          .mapAsync(() => ready)
          .count(store);
      }).start(fixture.client, { stateDir: directory.path });
    await using first = await deploy("old", Promise.resolve(1));
    await expect.poll(() => first.counts.processed, patient).toBe(1);
    await first.close();
    const ready = Promise.withResolvers<number>();
    await using _second = await deploy("new", ready.promise);

    const page = await fixture.open("/ui/apps/site?store=old&key=ada");
    await page.getByText('Store "old" is retired').waitFor();
    await visit(page, "/ui/apps/site?store=new&key=ada");
    await page.getByText('Store "new" is still catching up').waitFor();
    await page.keyboard.press("Escape");
    const badges = page.getByRole("table", { name: "Stores" }).locator(".badge");
    await expect.poll(() => badges.allInnerTexts(), patient).toEqual(["Catching up", "Retired"]);
    await screenshot(page, "app-deployment");
    ready.resolve(1);
    await expect.poll(() => badges.allInnerTexts(), patient).toEqual(["Retired"]);
  });

  test("an app links to the stopped app that it waits for", async () => {
    await fixture.client.admin().createTopics([{ name: "visits" }, { name: "clean-visits" }]);
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    const options = { stateDir: directory.path, idlePartitionMs: 100 };
    await using producer = fixture.client.producer();
    await producer.send("visits", { key: "ada", value: "1" });
    const cleaner = topology("cleaner", ({ stream }) => stream("visits").to("clean-visits"));
    await using writer = await cleaner.start(fixture.client, options);
    await expect.poll(() => writer.counts.processed, patient).toBe(1);
    await writer.close();
    await producer.send("visits", { key: "ada", value: "2" });
    await using _reader = await topology("report", ({ stream }) => {
      stream("clean-visits")
        .window(tumbling({ sizeMs: 1_000, graceMs: 0 }))
        .count("visits");
    }).start(fixture.client, options);

    const page = await fixture.open("/ui/apps/report");
    await page.getByText('wait for app "cleaner"').waitFor();
    await screenshot(page, "app-waiting");
    await page.getByRole("link", { name: "cleaner" }).click();
    await page.getByText("No instance is running").waitFor();
  });
});
