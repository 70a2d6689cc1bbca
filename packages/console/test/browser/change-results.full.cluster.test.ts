// Each test changes the cluster behind an open dialog, or repeats a change, and reads the result.

import { NonRetriableError, planRedrive } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { link } from "../../src/ui/routing/links.ts";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const patient = { timeout: 60_000 };
const phone = { width: 390, height: 800 };

const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const dialog = (page: Page) => page.getByRole("dialog");
const field = (page: Page, label: string) => dialog(page).getByLabel(label, { exact: true });
const submitButton = (page: Page) => dialog(page).locator("button[type=submit]");

/** Submits the open dialog, and returns the toast that reports the result. */
async function submit(page: Page): Promise<string> {
  await submitButton(page).click();
  await dialog(page).waitFor({ state: "detached" });
  return page.locator(".toast p").last().innerText();
}

/** Holds back the refreshes of a query, so that the page keeps its current result. */
async function freeze(page: Page, query: string): Promise<void> {
  await page.route(`**/ui/api/${query}*`, () => undefined);
}

describeConsole("the results of changes", { secure: true }, (fixture) => {
  testPurges(fixture);
  testPauses(fixture);
  testSchemas(fixture);
  testAcls(fixture);
  testUsersAndQuotas(fixture);
  testTopics(fixture);
});

/** Adds jobs that fail for good to the group `TOPIC.queue`, and leaves it without workers. */
async function addDeadJobs({ client }: ConsoleFixture, topic: string, count: number) {
  await client.admin().createTopics([{ name: topic, partitions: 1 }], { ifNotExists: true });
  await using queue = client.queue(topic);
  await queue.addMany(Array.from({ length: count }, () => ({ value: "bad" })));
  void queue.run(() => Promise.reject(new NonRetriableError("No such address")));
  await expect.poll(() => queue.counts(), patient).toMatchObject({ ready: 0, dead: count });
}

function testPurges(fixture: ConsoleFixture): void {
  test("a purge removes only the jobs and dead jobs that were confirmed", async () => {
    const admin = fixture.client.admin();
    const group = "mails.queue";
    await addDeadJobs(fixture, "mails", 2);
    await admin.createTopics([{ name: "texts", partitions: 1 }]);
    await admin.resetQueue(group, { to: "earliest", topics: ["texts"] });
    await using producer = fixture.client.producer();
    for (const topic of ["mails", "texts"]) await producer.send(topic, { value: "old" });

    const page = await fixture.open(link("queue", { group }));
    await click(page, "Purge");
    await page.getByText('skips up to 1 unfinished job of "mails".').waitFor();
    await freeze(page, "queues.previewPurge");
    await page.getByLabel("to confirm").fill(group);
    expect(await submitButton(page).isDisabled()).toBe(true);
    await page.getByLabel("Also remove 2 dead jobs").check();
    await screenshot(page, "results-purge");
    await producer.send("mails", { value: "new" });
    expect(await submit(page)).toBe('Purged queue "mails.queue" of "mails", with 2 dead jobs.');
    expect((await admin.describeQueue(group)).partitions).toMatchObject([
      { topic: "mails", ready: 1, dead: 0 },
      { topic: "texts", ready: 1 },
    ]);
    const { destinations } = await planRedrive(fixture.client, { topic: `${group}.dlq` });
    expect(destinations).toEqual([{ topic: "mails", count: 2 }]);
  });

  test("a purge is refused if jobs have failed since its preview", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "faxes", partitions: 1 }]);
    await admin.resetQueue("faxes.queue", { to: "earliest", topics: ["faxes"] });
    const page = await fixture.open(link("queue", { group: "faxes.queue" }));
    await click(page, "Purge");
    await page.getByText("skips up to 0 unfinished jobs").waitFor();
    await freeze(page, "queues.previewPurge");
    await page.getByLabel("to confirm").fill("faxes.queue");
    await addDeadJobs(fixture, "faxes", 1);
    await submitButton(page).click();
    await page.getByText("more dead jobs than you confirmed").waitFor();
    expect((await admin.describeQueue("faxes.queue")).dead).toBe(1);
  });
}

function testPauses(fixture: ConsoleFixture): void {
  test("a pause is shown, or admitted to be unknown, and a retry says what follows", async () => {
    const admin = fixture.client.admin();
    const queue = { group: "scans.queue", topic: "scans" };
    await addDeadJobs(fixture, "scans", 3);
    const page = await fixture.open(link("queue", { group: queue.group }));
    await click(page, "Pause");
    await admin.pauseQueue(queue);
    expect(await submit(page)).toBe('Nothing changed. Queue "scans" was already paused.');
    await click(page, "Retry Job 0:0");
    expect(await submit(page)).toContain("The queue is paused, so no job runs");

    const user = await fixture.cluster.security.createUser("support", {
      acls: [
        { resourceType: "topic", resourceName: "*", operation: "all" },
        { resourceType: "group", resourceName: queue.group, operation: "read" },
      ],
    });
    await using worker = fixture.client.queue("scans");
    void worker.run(() => undefined);
    const limited = await fixture.open(link("queues"), { user });
    await limited.setViewportSize(phone);
    await limited.getByRole("columnheader", { name: "Dead" }).waitFor();
    await limited.getByText("May be paused", { exact: true }).waitFor();
    await screenshot(limited, "results-queues");
    await limited.getByRole("link", { name: queue.group }).click();
    await limited.getByText("Some queues may be paused: ").waitFor();
    await limited.getByText("1 worker", { exact: true }).waitFor();
    await limited.getByRole("link", { name: /^Dead/ }).click();
    await click(limited, "Retry Job 0:1");
    expect(await submit(limited)).toBe(
      "Retried the job. It is unknown whether the queue is paused.",
    );
    await screenshot(limited, "results-queue");
    await click(limited, "Retry all");
    await admin.retryAllJobs(queue);
    expect(await submit(limited)).toBe("Nothing changed. The queue has no dead jobs.");
  });
}

function testSchemas(fixture: ConsoleFixture): void {
  test("an old schema and an unchanged setting are not reported as changes", async () => {
    const registry = fixture.client.schemaRegistry();
    const subject = "amounts-value";
    for (const schema of ['"int"', '"long"']) await registry.register(subject, { schema });
    const page = await fixture.open(link("subject", { subject }));
    await click(page, "Register version");
    await field(page, "Schema").fill('"int"');
    await click(page, "Check compatibility");
    await page.getByText("Version 1 already has this schema").waitFor();
    expect(await submit(page)).toBe(
      'Nothing changed. This is already version 1 of "amounts-value" (id 1). ' +
        "Version 2 stays the latest.",
    );
    await click(page, "Change compatibility");
    expect(await submit(page)).toBe(
      "Nothing changed. The compatibility level was already BACKWARD.",
    );
    await click(page, "Delete subject");
    await registry.deleteSubject(subject);
    await submitButton(page).click();
    await dialog(page)
      .locator(".tone-danger")
      .getByText(/deleted/)
      .waitFor();
  });
}

function testAcls(fixture: ConsoleFixture): void {
  test("a user's ACLs are those that apply to it, and repeated changes say so", async () => {
    const admin = fixture.client.admin();
    const access = { resourceType: "topic", resourceName: "carts", operation: "write" } as const;
    const principals = ["User:shop", "User:shop-admin", "User:*"];
    await admin.createAcls(principals.map((principal) => ({ ...access, principal })));
    await admin.setUser({ name: "shop", password: "a long secret" });
    const page = await fixture.open(link("users"));
    await page
      .getByRole("row", { name: /^shop / })
      .getByText("Show ACLs")
      .click();
    const shown = page.getByRole("table", { name: "ACLs" }).getByRole("cell", { name: /^User:/ });
    await expect.poll(() => shown.allInnerTexts(), patient).toEqual(["User:*", "User:shop"]);
    await expectAccessible(page);
    await screenshot(page, "results-acls");

    for (const result of [
      "Created 2 ACLs. 1 ACL already existed.",
      "Nothing changed. 3 ACLs already existed.",
    ]) {
      await click(page, "Create ACLs");
      await field(page, "Principal").fill("shop");
      await field(page, "Topic").fill("carts");
      expect(await submit(page)).toBe(result);
    }
    await click(page, 'Delete: Allow User:*: write on topic "carts"');
    await admin.deleteAcls([{ principal: "User:*" }]);
    expect(await submit(page)).toBe("Nothing changed. The ACL was already deleted.");
  });
}

function testUsersAndQuotas(fixture: ConsoleFixture): void {
  test("a stale list neither replaces a password nor brings a user back", async () => {
    const admin = fixture.client.admin();
    await admin.setUser({ name: "gone", password: "a long secret" });
    const page = await fixture.open(link("users"));
    const refuse = async (reason: RegExp) => {
      await submitButton(page).click();
      await dialog(page).getByText(reason).waitFor();
      await click(page, "Cancel");
    };
    const fillPasswords = async () => {
      for (const label of ["New password", "Repeat the password"])
        await field(page, label).fill("x");
    };
    await click(page, "Change the password of gone");
    await freeze(page, "security.users");
    await admin.deleteUser("gone");
    await fillPasswords();
    await refuse(/not found|does not exist/);
    await click(page, "Delete gone");
    await refuse(/not found|does not exist/);
    await admin.setUser({ name: "taken", password: "a long secret" });
    await click(page, "Create user");
    await field(page, "Name").fill("taken");
    await fillPasswords();
    await refuse(/"taken" already exists/);
  });

  test("deleting quotas that are gone changes nothing", async () => {
    const admin = fixture.client.admin();
    const entity = { user: "etl" };
    await admin.alterQuotas([{ entity, limits: { producerByteRate: 1000 } }]);
    const page = await fixture.open(link("quotas"));
    await page.getByRole("button", { name: /^Delete the quotas/ }).click();
    await admin.alterQuotas([
      { entity, limits: { producerByteRate: null } },
      { entity: { ...entity, clientId: "loader" }, limits: { producerByteRate: 1000 } },
    ]);
    expect(await submit(page)).toBe("Nothing changed. The quotas were already deleted.");
  });
}

function testTopics(fixture: ConsoleFixture): void {
  test("configs may have units, and unchanged ones are not reported as changed", async () => {
    const page = await fixture.open(link("topics"));
    await click(page, "Create topic");
    await field(page, "Name").fill("daily");
    await click(page, "Add config");
    await field(page, "Key of config 1").fill("retention.ms");
    await field(page, "Value of config 1").fill("1GB");
    await submitButton(page).click();
    await page.getByText('Invalid value "1GB" for retention.ms. Expected').waitFor();
    await field(page, "Value of config 1").fill("1d");
    expect(await submit(page)).toBe('Created topic "daily".');
    await click(page, "Change replication factor");
    expect(await submit(page)).toBe('Nothing changed. Topic "daily" already has 1 replica.');
    await page.goto(new URL(link("topicConfigs", { topic: "daily" }), page.url()).href);
    for (const [value, result] of [
      ["24h", 'Nothing changed. "daily" already had this value.'],
      ["2d", 'Changed retention.ms of "daily".'],
    ] as const) {
      await click(page, "Edit retention.ms");
      await field(page, "New value").fill(value);
      expect(await submit(page)).toBe(result);
    }
  });

  test("deleting all records keeps those that arrived after the preview", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "logs", partitions: 1 }]);
    await using producer = fixture.client.producer();
    await producer.sendMany("logs", [{ value: "a" }, { value: "b" }, { value: "c" }]);
    const page = await fixture.open(link("topicPartitions", { topic: "logs" }));
    await click(page, "Delete records");
    await page.getByText("deletes up to 3 records").waitFor();
    await freeze(page, "topics.previewDeleteRecords");
    await page.getByLabel("to confirm").fill("logs");
    await producer.send("logs", { value: "new" });
    await admin.deleteRecords([{ topic: "logs", partition: 0, beforeOffset: 1 }]);
    expect(await submit(page)).toBe('Deleted up to 2 records from 1 partition of "logs".');
    expect(await admin.listOffsets(["logs"], "earliest")).toMatchObject([{ offset: 3 }]);
  });
}
