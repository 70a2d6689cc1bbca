// A change is for what the page or the dialog showed, however late its dialog is opened.

import { NonRetriableError } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { link } from "../../src/ui/routing/links.ts";
import { type ConsoleFixture, describeConsole } from "./harness.ts";

const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).first();
const submit = (page: Page) => page.getByRole("dialog").locator("button[type=submit]");
const messages = (topic: string) => link("topicMessages", { topic });

async function create({ client }: ConsoleFixture, name: string, origin?: string) {
  await client.admin().createTopics([{ name, partitions: 1 }]);
  await using producer = client.producer();
  const headers = origin === undefined ? {} : { "__connect.errors.topic": origin };
  await producer.send(name, { value: "first", headers });
}

async function recreate(fixture: ConsoleFixture, name: string, origin?: string) {
  await fixture.client.admin().deleteTopics([name]);
  await create(fixture, name, origin);
}

async function expectRefusal(page: Page, name: string) {
  await submit(page).click();
  await page.getByText(`"${name}" was created again`).waitFor();
}

describeConsole("the target that was shown", {}, (fixture) => {
  testRecords(fixture);
  testJobsAndGroups(fixture);
});

function testRecords(fixture: ConsoleFixture) {
  test.each(["produce", "resend"])("%s keeps to the destination that was typed", async (dialog) => {
    const [from, to] = [`${dialog}-from`, `${dialog}-to`];
    await Promise.all([create(fixture, from), create(fixture, to)]);
    const record = dialog === "resend" ? "&record=0-0" : "";
    const page = await fixture.open(`${messages(from)}?dialog=${dialog}${record}`);
    await page.getByRole("dialog").getByLabel("Topic", { exact: true }).fill(to);
    await submit(page).click({ trial: true });
    await recreate(fixture, to);
    await expectRefusal(page, to);
  });

  test.each(["Produce", "Redrive all"])("%s keeps to the topic that is listed", async (action) => {
    const name = action.replace(" ", "-");
    await create(fixture, `${name}-origin`);
    await create(fixture, name, `${name}-origin`);
    const page = await fixture.open(messages(name));
    await button(page, "Redrive all").waitFor();
    await recreate(fixture, name, `${name}-origin`);
    await button(page, action).click();
    if (action !== "Produce") await page.getByLabel("Send unmatched letters to all groups").check();
    await expectRefusal(page, name);
  });

  test("a dead letter whose topic was deleted can be sent elsewhere", async () => {
    await Promise.all([create(fixture, "letters", "gone"), create(fixture, "elsewhere")]);
    const page = await fixture.open(`${messages("letters")}?record=0-0&dialog=resend`);
    await page.getByRole("dialog").getByLabel("Topic", { exact: true }).fill("elsewhere");
    await submit(page).click();
    await page.getByText("Stored at offset 1 of elsewhere-0.").waitFor();
  });
}

function testJobsAndGroups(fixture: ConsoleFixture) {
  test("a job's dialog keeps to the queue that is listed", async () => {
    await create(fixture, "mails");
    {
      await using queue = fixture.client.queue("mails", { group: "mails" });
      void queue.run(() => Promise.reject(new NonRetriableError("No such address")));
      await expect.poll(() => queue.counts(), { timeout: 60_000 }).toMatchObject({ dead: 1 });
    }
    const page = await fixture.open(`${link("queue", { group: "mails" })}?state=dead`);
    await button(page, /^Remove/).waitFor();
    await page.route(/api\/(jobs.list|queues.describe)/, () => undefined);
    await recreate(fixture, "mails");
    await button(page, /^Remove/).click();
    await expectRefusal(page, "mails");
  });

  test("a group's dialog keeps the offsets from when the last member has left", async () => {
    const admin = fixture.client.admin();
    await create(fixture, "orders");
    await admin.resetGroupOffsets("billing", { to: 1, topics: ["orders"] });
    const consumer = fixture.client.consumer({ group: "billing" });
    void consumer.run(["orders"], () => undefined);
    const page = await fixture.open(link("group", { group: "billing" }));
    await page.getByText("Stable", { exact: true }).first().waitFor({ timeout: 20_000 });
    await button(page, "Delete group").click();
    await page.getByText("The group is active.").waitFor();
    await consumer.close();
    await submit(page).click({ trial: true, timeout: 20_000 });
    await admin.resetGroupOffsets("billing", { to: 0, topics: ["orders"] });
    await expectRefusal(page, "billing");
  });
}
