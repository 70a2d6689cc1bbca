import type { GroupSummaries } from "@sordini/client";
import { encodeCommitNote } from "@sordini/model";
import kafkajs from "kafkajs";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const hourMs = 3_600_000;
const phone = { width: 390, height: 800 };

describeConsole("the reset of a group", {}, (fixture) => {
  test("the plan counts partitions without a commit, and skips no later record", async () => {
    await createTopic(fixture, "orders", [100, 100, 100]);
    await commit(fixture, "billing", { topic: "orders", offset: 100 });
    const page = await fixture.open("/ui/groups/billing");
    await page.getByText("orders-1 has up to 100 records and no committed offset.").waitFor();
    await page.getByText("0+", { exact: true }).waitFor();
    expect(await page.locator(".stats").innerText()).not.toContain("Caught up");

    const dialog = await previewReset(page, "Latest");
    const effect =
      "The group will skip up to 200 records. It had no committed offset in 2 partitions.";
    await dialog.getByText(effect).waitFor();
    await screenshot(page, "group-reset-first-commit");
    await produce(fixture, "orders", [5, 5, 5]);
    await dialog.getByRole("button", { name: "Reset offsets" }).click();
    await page.getByText(`Reset 3 offsets. ${effect}`).waitFor();
    expect(await offsetsOf(fixture, "billing")).toEqual([100, 100, 100]);
  });

  test("a commit after the preview stops the reset, and leads to a new plan", async () => {
    await createTopic(fixture, "invoices", [10]);
    await commit(fixture, "archive", { topic: "invoices", offset: 8 });
    const page = await fixture.open("/ui/groups/archive");
    const dialog = await previewReset(page, "Latest");
    await dialog.getByText("The group will skip up to 2 records.").waitFor();
    await commit(fixture, "archive", { topic: "invoices", offset: 3 });
    await dialog.getByRole("button", { name: "Reset offsets" }).click();
    await dialog.getByText("the offset of invoices-0 has changed from 8 to 3").waitFor();
    await dialog.getByText("The group will skip up to 7 records.").waitFor();
    expect(await offsetsOf(fixture, "archive")).toEqual([3]);
  });

  test("records that were deleted beyond a commit are lost, and not skipped", async () => {
    await createTopic(fixture, "mails", [100]);
    await commit(fixture, "mailer", { topic: "mails", offset: 10 });
    await fixture.client
      .admin()
      .deleteRecords([{ topic: "mails", partition: 0, beforeOffset: 60 }]);
    const page = await fixture.open("/ui/topics/mails/groups");
    await page.getByText("Records lost").waitFor();
    await page.getByRole("link", { name: "mailer" }).click();
    await page.getByText("mails-0: the records from offset 10 to 59 are gone.").waitFor();
    const dialog = await previewReset(page, "Earliest");
    await dialog.getByText("skip and repeat no records. It has already lost up to 50").waitFor();
  });

  test("a page and a preview that get no response say what they are waiting for", async () => {
    await createTopic(fixture, "alerts", [1]);
    await commit(fixture, "pager", { topic: "alerts", offset: 0 });
    const page = await fixture.open("/ui/groups");
    const waiting = "The cluster has not responded yet. A broker may be slow or down.";
    const { promise: responds, resolve: respond } = Promise.withResolvers<void>();
    await page.route("**/groups.describe", (route) => responds.then(() => route.continue()));
    await page.route("**/groups.previewReset", () => {});
    await page.getByRole("link", { name: "pager" }).click();
    await page.getByText(waiting).waitFor();
    respond();
    await (await previewReset(page, "Latest")).getByText(waiting).waitFor();
    await screenshot(page, "group-reset-waiting");
  });
});

describeConsole("groups that are stuck", {}, (fixture) => {
  test("a stalled group and a new one that hangs lead from the overview to a record", async () => {
    await createTopic(fixture, "tickets", [3]);
    for (const n of [1, 2, 3, 4, 5])
      await commit(fixture, `idle-${n}`, { topic: "tickets", offset: 2 });
    await startHanging(fixture, { group: "support", topic: "tickets" });
    await stallAtMarker(fixture, { group: "webhooks", topic: "hooks" });
    const page = await fixture.open("/ui/groups");
    await page.getByRole("row", { name: /webhooks Stalled/ }).waitFor();
    await page.getByRole("row", { name: /support No commit 1 Unknown/ }).waitFor();
    await screenshot(page, "groups-problems");

    await page.goto(new URL("/ui/", page.url()).href);
    const entry = page.getByRole("listitem").filter({ hasText: "support" });
    await entry.getByText("may hang on its first record").waitFor();
    const cards = await page.getByRole("heading", { level: 2 }).allInnerTexts();
    expect(cards[1]).toBe("Needs attention");
    await screenshot(page, "overview-stuck");
    await expectAccessible(page);
    await page.setViewportSize(phone);
    await entry.getByRole("link", { name: "Show record" }).click();
    await expect.poll(() => page.getByRole("dialog").textContent()).toContain("record 0");

    await page.goBack();
    const first = page.getByRole("list", { name: "Needs attention" }).getByRole("listitem").first();
    await first.getByText("hooks-0 is stalled at offset 2.").waitFor();
    await first.getByRole("link", { name: "Show record" }).click();
    await expect.poll(() => page.getByRole("dialog").textContent()).toContain("after the marker");
  });

  test("a consumer that has crashed is listed with its total lag, but is no alarm", async () => {
    await createTopic(fixture, "scans", [10_001, 500]);
    const consumer = await startHanging(fixture, { group: "scanner", topic: "scans" });
    const held = { frontier: 1, waitingKeys: 0, idleMs: hourMs, state: "" };
    const metadata = encodeCommitNote({ offset: 1, epochs: [], held });
    await consumer.commitOffsets([{ topic: "scans", partition: 0, offset: "1", metadata }]);
    await consumer.commitOffsets([{ topic: "scans", partition: 1, offset: "0" }]);
    const page = await fixture.open("/ui/");
    const entry = page.getByRole("listitem").filter({ hasText: "scanner" });
    await entry.getByText("scans-0 is stalled at offset 1.").waitFor();
    await entry.getByText("has a total lag of 10,500 records").waitFor();
    await consumer.leave();
    await page.reload();
    const stopped = page.getByRole("list", { name: "Without a consumer" });
    await stopped
      .getByText(/scanner has a total lag of 10,500 records.* last commit was/)
      .waitFor();
    expect(await entry.locator(".badge").getAttribute("class")).toBe("badge tone-neutral");
    await page.getByRole("heading", { name: "The cluster is healthy" }).waitFor();
    await screenshot(page, "overview-crashed");
  });

  test("a lag chart without values shows the last minute", async () => {
    await createTopic(fixture, "quiet", [0]);
    await commit(fixture, "listener", { topic: "quiet", offset: 0 });
    const page = await fixture.open("/ui/groups/listener");
    const json = { agesMs: [5000, 0], series: [], missing: [] };
    await page.route(/api\/history\.read/, (route) => route.fulfill({ json }));
    await page.clock.setFixedTime(new Date(2027, 0, 1, 12, 0, 59));
    await page.addInitScript(`CanvasRenderingContext2D.prototype.fillText = function (text) {
      if (text.includes(":")) this.canvas.dataset.times = (this.canvas.dataset.times ?? "") + text;
    }`);
    await page.reload();
    await expect
      .poll(() => page.locator("canvas").getAttribute("data-times"))
      .toMatch(/^(12:00:\d\d)+$/);
  });

  test("a consumer that hangs on one partition's first record shows its time lag", async () => {
    await createTopic(fixture, "parcels", [0, 1]);
    await commit(fixture, "courier", { topic: "parcels", offset: 0 });
    await startHanging(fixture, { group: "courier", topic: "parcels" });
    const page = await fixture.open("/ui/");
    await page.getByRole("row", { name: /courier .* 0\+ 1 h/ }).waitFor();
    await page.getByRole("link", { name: "courier" }).first().click();
    await page
      .getByText(/^1 h.* behind$/)
      .first()
      .waitFor();
  });

  test("the cause is an open transaction, and then the record after a marker", async () => {
    await createTopic(fixture, "payments", [0]);
    await using producer = fixture.client.producer({
      transactionalId: "payer",
      transactionTimeoutMs: 600_000,
    });
    const aborted = await producer.transaction();
    await aborted.send("payments", { value: "aborted" });
    await aborted.abort();
    // This transaction is older, but its record in the partition comes later.
    await createTopic(fixture, "audits", [0]);
    await using auditor = fixture.client.producer({
      transactionalId: "auditor",
      transactionTimeoutMs: 600_000,
    });
    const older = await auditor.transaction();
    await older.send("audits", { value: "first" });
    const open = await producer.transaction();
    await open.send("payments", { value: "the blocking record" });
    await older.send("payments", { value: "a later record" });
    await startHanging(fixture, { group: "ledger", topic: "payments" });

    const page = await fixture.open("/ui/groups/ledger");
    await page.setViewportSize(phone);
    const link = page.getByRole("link", { name: 'Show transaction "payer"' });
    expect(
      await link.evaluate(
        "getComputedStyle(document.querySelector('.groups-cause')).textDecorationLine",
      ),
    ).toBe("underline");
    expect(await page.getByRole("link", { name: "Show transaction" }).count()).toBe(1);
    await screenshot(page, "group-transaction");
    await expectAccessible(page);
    await link.click();
    await page.getByRole("dialog").getByText("Ongoing").waitFor();

    await open.commit();
    await older.commit();
    await page.goBack();
    await page.getByRole("link", { name: "Show record", exact: true }).click();
    await expect
      .poll(() => page.getByRole("dialog").textContent())
      .toContain("the blocking record");
  });

  test("a group that has only a marker and an aborted record left has caught up", async () => {
    await createTopic(fixture, "refunds", [1]);
    await using producer = fixture.client.producer({ transactionalId: "refunder" });
    const transaction = await producer.transaction();
    await transaction.send("refunds", { value: "aborted" });
    await transaction.abort();
    await commit(fixture, "done", { topic: "refunds", offset: 1 });
    const page = await fixture.open("/ui/groups");
    await page.getByRole("row", { name: /done Empty 0 2 .*Caught up/ }).waitFor();
    await page.getByRole("link", { name: "done" }).click();
    await page.locator(".stats").getByText("Only markers or aborted records").waitFor();
    await page.locator(".stats").getByText("Caught up").waitFor();
    await page.getByRole("row", { name: /refunds .*Caught up/ }).waitFor();
    await page.getByText("Unread offsets").first().waitFor();
    expect(await page.getByText("Unread records").count()).toBe(0);
    await page.setViewportSize(phone);
    await screenshot(page, "group-only-markers");
  });

  test("a list that is incomplete does not claim that there are no groups", async () => {
    const page = await fixture.open("/ui/topics");
    const json: GroupSummaries = {
      groups: [],
      complete: false,
      warnings: ["Some groups may be missing"],
    };
    await page.route(/\/(groups\.list|topics\.groups)$/, (route) => route.fulfill({ json }));
    await createTopic(fixture, "clicks", [0]);
    for (const path of ["/ui/groups", "/ui/topics/clicks/groups"]) {
      await page.goto(new URL(path, page.url()).href);
      await page.getByText("The groups are unknown").waitFor();
      expect(await page.getByText(/No groups|No consumer group/).count()).toBe(0);
    }
  });
});

/** Creates a topic with so many records in each partition. They are an hour old. */
async function createTopic(fixture: ConsoleFixture, name: string, counts: number[]) {
  await fixture.client.admin().createTopics([{ name, partitions: counts.length }]);
  await produce(fixture, name, counts);
}

async function produce({ client }: ConsoleFixture, topic: string, counts: number[]) {
  await using producer = client.producer();
  const timestampMs = Date.now() - hourMs;
  const records = counts.flatMap((length, partition) =>
    Array.from({ length }, (_, n) => ({ value: `record ${n}`, partition, timestampMs })),
  );
  await producer.sendMany(topic, records);
}

async function commit(
  { client }: ConsoleFixture,
  group: string,
  position: { topic: string; offset: number },
) {
  await client.admin().resetGroupOffsets(group, { offsets: [{ ...position, partition: 0 }] });
}

async function offsetsOf({ client }: ConsoleFixture, group: string): Promise<number[]> {
  return (await client.admin().listGroupOffsets(group)).map(({ offset }) => offset);
}

async function previewReset(page: Page, kind: string) {
  await page.getByRole("button", { name: "Reset offsets" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: kind, exact: true }).check();
  return dialog;
}

/** Commits the offset of a transaction marker, as a consumer that has retried a key for an hour. */
async function stallAtMarker(
  fixture: ConsoleFixture,
  { group, topic }: { group: string; topic: string },
) {
  await createTopic(fixture, topic, [0]);
  await using producer = fixture.client.producer({ transactionalId: topic });
  for (const value of ["before the marker", "after the marker"]) {
    const transaction = await producer.transaction();
    await transaction.send(topic, { value, timestampMs: Date.now() - hourMs });
    await transaction.commit();
  }
  const consumer = await startHanging(fixture, { group, topic });
  const held = { frontier: 3, waitingKeys: 1, idleMs: hourMs, state: "" };
  const metadata = encodeCommitNote({ offset: 1, epochs: [], held });
  await consumer.commitOffsets([{ topic, partition: 0, offset: "1", metadata }]);
}

/** Starts a kafkajs consumer whose handler returns only when the test ends. */
async function startHanging(
  { cluster }: ConsoleFixture,
  { group, topic }: { group: string; topic: string },
) {
  const kafka = new kafkajs.Kafka({
    brokers: cluster.bootstrap.split(","),
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const consumer = kafka.consumer({
    groupId: group,
    sessionTimeout: 300_000,
    maxWaitTimeInMs: 100,
  });
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const leave = async () => {
    end();
    await consumer.disconnect();
  };
  onTestFinished(leave);
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommit: false, eachMessage: () => ended });
  return { commitOffsets: consumer.commitOffsets.bind(consumer), leave };
}
