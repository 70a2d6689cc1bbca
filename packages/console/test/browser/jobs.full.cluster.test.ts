import { json, NonRetriableError, string } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const patient = { timeout: 60_000 };

const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const tab = (page: Page, label: string) =>
  page.getByRole("link", { name: new RegExp(`^${label}`) });
const rows = (page: Page) => page.locator(".queues-job");

async function act(page: Page, { action, on }: { action: string; on: string }): Promise<void> {
  const row = rows(page).filter({ hasText: on });
  await row.getByRole("button", { name: action }).click();
  await screenshot(page, `jobs-${action.toLowerCase()}`);
  await button(page, `${action} job`).click();
  await row.waitFor({ state: "detached" });
}

function mailTo(name: string) {
  const value = { to: `${name}@example.com`, template: "welcome", subject: "<b>Hello</b>" };
  return { key: name, value, headers: { tenant: "acme" } };
}

function refusal(): Error {
  return new TypeError("fetch failed", { cause: new Error("connect ECONNREFUSED 10.0.0.7:443") });
}

describeConsole("single jobs and dead letters", { brokers: 1, secure: true }, (fixture) => {
  const createTopic = async (name: string) => {
    await fixture.client.admin().createTopics([{ name, partitions: 1 }]);
    return { name, key: string, value: json<object>() };
  };

  test("failed jobs show their errors, and are retried, promoted, resent and removed", async () => {
    await using queue = fixture.client.queue(await createTopic("emails"));
    await queue.addMany(["ada", "bob", "cy", "late", "slow"].map(mailTo));
    const held = Promise.withResolvers<void>();
    using _ = { [Symbol.dispose]: held.resolve };
    let isFixed = false;
    const done: unknown[] = [];
    void queue.run(
      ({ key }) => {
        if (key === "slow") return held.promise;
        if (isFixed) return done.push(key);
        if (key === "late") throw refusal();
        throw new NonRetriableError("The mail could not be sent", { cause: refusal() });
      },
      { concurrency: 3, retry: { attempts: 3, backoffMs: [600_000, 600_000] } },
    );
    await expect.poll(() => queue.counts(), patient).toMatchObject({ retrying: 1, dead: 3 });
    isFixed = true;

    const page = await fixture.open("/ui/queues/emails.queue");
    expect(await rows(page).innerText()).toMatch(/attempt 1 · .* at .*slow@example/s);
    await screenshot(page, "jobs-active");
    await tab(page, "Retrying").click();
    await page.getByText("TypeError fetch failed").waitFor();
    await screenshot(page, "jobs-retrying");
    await act(page, { action: "Promote", on: "late@" });
    await page.getByText("No retrying jobs").waitFor();
    await screenshot(page, "jobs-empty");

    await tab(page, "Dead").press("Enter");
    await rows(page).filter({ hasText: "ada@" }).getByRole("button").first().press("Enter");
    expect(await rows(page).last().innerText()).toContain("(caused by Error: connect");
    await page.reload();
    await page.getByText("Caused by: Error: connect ECONNREFUSED").waitFor();
    await expectAccessible(page);
    await screenshot(page, "jobs-dead");
    await act(page, { action: "Retry", on: "ada@" });
    expect(await page.locator(":focus").getAttribute("aria-label")).toBe("Dead jobs");
    await act(page, { action: "Remove", on: "bob@" });

    await page.getByRole("link", { name: "emails.queue.dlq" }).click();
    await page.getByRole("columnheader", { name: "Attempts" }).waitFor();
    await screenshot(page, "letters");
    for (const outcome of ["Retried the job.", "The job is no longer dead."]) {
      await page.reload();
      await page.getByText("cy@example.com").click();
      await page.getByRole("group", { name: "stack trace" }).waitFor();
      await screenshot(page, "letter");
      await button(page, "Retry").click();
      await button(page, "Retry job").click();
      await page.getByText(outcome).waitFor();
    }
    await screenshot(page, "letter-resent-twice");
    await expect.poll(() => done, patient).toEqual(["late", "ada", "cy"]);
    const ends = await fixture.client.admin().listOffsets(["emails.queue.dlq"], "latest");
    expect(ends).toMatchObject([{ offset: 3 }]);
  });

  test("a queue without a worker has pages, which stay in place while they are read", async () => {
    await using queue = fixture.client.queue(await createTopic("digests"));
    await queue.addMany(Array.from({ length: 22 }, (_, index) => mailTo(`user${index}`)));
    await queue.add(mailTo("bob"), { id: "remind-bob", delayMs: 600_000 });
    await queue.repeat(mailTo("all"), {
      id: "news",
      cron: "0 7 29 2 *",
      timeZone: "Europe/Berlin",
    });
    const page = await fixture.open("/ui/queues");
    await button(page, "View a topic's jobs").click();
    await page.getByLabel("Topic", { exact: true }).fill("digests");
    await button(page, "Show jobs").click();
    await button(page, "Next").click();
    await expect.poll(() => rows(page).count(), patient).toBe(2);
    await screenshot(page, "jobs-last-page");
    await rows(page).first().hover();
    await page.getByText("Paused while you read").waitFor();
    await queue.add(mailTo("new"));
    await page.waitForResponse(async (response) => (await response.text()).includes("new@"));
    await tab(page, "Ready 23").waitFor();
    expect(await rows(page).count()).toBe(2);
    await tab(page, "Ready").hover();
    await page.getByText("new@").waitFor();
    await button(page, "Previous").click();
    await act(page, { action: "Remove", on: "user0@" });

    await tab(page, "Scheduled").click();
    await page.getByText("0 7 29 2 * Europe/Berlin").waitFor();
    await expectAccessible(page);
    await screenshot(page, "jobs-scheduled");
    await act(page, { action: "Promote", on: "remind-bob" });
    await act(page, { action: "Remove", on: "news" });
    await expect.poll(() => queue.counts(), patient).toMatchObject({ ready: 23, scheduled: 0 });
  });

  test("a reader sees decoded jobs without actions, and no jobs without Read", async () => {
    const { client, cluster } = fixture;
    await Promise.all(["invoices", "salaries"].map(createTopic));
    const fields = [{ name: "cents", type: "int" }];
    const schema = JSON.stringify({ type: "record", name: "Invoice", fields });
    const { id } = await client.schemaRegistry().register("invoices-value", { schema });
    await using queue = client.queue("invoices", { group: "payer" });
    await queue.add({ value: Uint8Array.of(0, 0, 0, 0, id, 14) }, { delayMs: 600_000 });
    const user = await cluster.security.createUser("reader", {
      acls: [
        { resourceType: "topic", resourceName: "invoices", operation: "read" },
        { resourceType: "topic", resourceName: "salaries", operation: "describe" },
        { resourceType: "group", resourceName: "payer", operation: "describe" },
      ],
    });
    const page = await fixture.open("/ui/queues/payer?topic=invoices", { user });
    await page.getByText('{"cents":7}').waitFor();
    await page.getByText("Read-only").waitFor();
    expect(await button(page, /^(Promote|Remove)/).count()).toBe(0);
    await screenshot(page, "jobs-read-only");
    await page.goto(new URL("?topic=salaries", page.url()).href);
    await page.getByText("You lack permission").waitFor();
    await screenshot(page, "jobs-denied");
  });

  test("a user without Write can remove dead jobs, but cannot retry all", async () => {
    const topic = "refunds";
    await createTopic(topic);
    await using queue = fixture.client.queue(topic, { group: topic });
    await queue.add({ value: "bad" });
    void queue.run(() => Promise.reject(new NonRetriableError("No such account")));
    await expect.poll(() => queue.counts(), { timeout: 60_000 }).toMatchObject({ dead: 1 });
    const user = await fixture.cluster.security.createUser("remover", {
      acls: [
        { resourceType: "topic", resourceName: "*", operation: "read" },
        { resourceType: "group", resourceName: topic, operation: "read" },
      ],
    });
    const page = await fixture.open(`/ui/queues/${topic}?state=dead`, { user });
    await button(page, /^Remove/).waitFor();
    expect(await button(page, "Retry all").count()).toBe(0);
  });

  test("a consumer's dead letter is resent to its original topic, also after an edit", async () => {
    const [orders, deadLetter] = [await createTopic("orders"), await createTopic("failed")];
    await using producer = fixture.client.producer();
    await producer.send(orders, mailTo("ada"));
    const options = { from: "earliest", stopAtEnd: true } as const;
    await using consumer = fixture.client.consumer({ ...options, group: "packer" });
    await consumer.run(orders, () => Promise.reject(refusal()), { deadLetter });
    const page = await fixture.open("/ui/topics/failed/messages?record=0-0&dialog=resend");
    await page.getByText("This sends the record back").waitFor();
    await page.getByText("It is for the group packer").waitFor();
    await screenshot(page, "letter-of-consumer");
    expect(await button(page, "Resend").isDisabled()).toBe(true);
    await page.getByLabel("Send anyway").check();
    await button(page, "Resend").click();
    await page.getByText("Stored at offset 1 of orders-0.").waitFor();
    await page.getByText("ada@example.com").click();
    await button(page, "Edit and resend").click();
    await page.getByRole("dialog").getByRole("button", { name: "Produce" }).click();
    await page.getByText("Stored at offset 2 of orders-0.").waitFor();
    await using reader = fixture.client.consumer({
      ...options,
      group: "ledger",
      autoCommitMs: 1_000,
    });
    const offsets = [];
    for await (const { value, headers, offset } of reader.subscribe(orders)) {
      expect([value, headers.size]).toEqual([mailTo("ada").value, 1]);
      offsets.push(offset);
    }
    expect(offsets).toEqual([0, 2]);
  });
});
