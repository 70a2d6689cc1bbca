import { Client, NonRetriableError } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const patient = { timeout: 60_000 };

/** Returns the ready, active, retrying, scheduled and dead jobs. */
async function countsOn(page: Page): Promise<string> {
  return (await page.locator(".stat-value").allInnerTexts()).slice(0, 5).join(" ");
}

describeConsole("the pages of queues", { brokers: 1, secure: true }, (fixture) => {
  test("a queue shows its jobs, and can be paused, retried and purged", async () => {
    await fixture.client.admin().createTopics([{ name: "emails", partitions: 2 }]);
    // These are the ACLs that docs/operations/queues.md lists for a producer and a worker.
    const user = await fixture.cluster.security.createUser("mailer", {
      acls: [
        { resourceType: "topic", resourceName: "emails", operation: "write" },
        { resourceType: "topic", resourceName: "emails", operation: "read" },
        { resourceType: "topic", resourceName: "emails", operation: "describeConfigs" },
        { resourceType: "group", resourceName: "mailer", operation: "read" },
        { resourceType: "group", resourceName: "mailer", operation: "alterConfigs" },
        { resourceType: "topic", resourceName: "mailer.dlq", operation: "create" },
        { resourceType: "topic", resourceName: "mailer.dlq", operation: "alterConfigs" },
      ],
    });
    await using client = new Client(user.clientOptions);
    await using queue = client.queue("emails", { group: "mailer" });
    await queue.addMany(Array.from({ length: 15 }, () => ({ value: "mail", partition: 0 })));
    await queue.add({ value: "reminder" }, { delayMs: 600_000 });
    const running = queue.run(
      ({ offset }) => {
        if (offset > 2) return new Promise<void>(() => undefined);
        throw offset > 0 ? new Error("Try later") : new NonRetriableError("No such address");
      },
      { concurrency: 3, retry: { attempts: 3, backoffMs: [600_000, 600_000] } },
    );
    await expect.poll(() => queue.counts(), patient).toMatchObject({ retrying: 2, dead: 1 });

    const page = await fixture.open("/ui/");
    await page.getByRole("table", { name: "Queues" }).getByText("mailer").waitFor();
    await page.getByRole("link", { name: "All queues" }).click();
    await page.getByRole("link", { name: "mailer" }).waitFor();
    await expectAccessible(page);
    await screenshot(page, "queues");
    await page.getByRole("link", { name: "mailer" }).click();
    await expect.poll(() => countsOn(page), patient).toBe("9 3 2 1 1");
    await page.getByRole("link", { name: "mailer.dlq" }).waitFor();
    await expectAccessible(page);
    await screenshot(page, "queue");

    const queueUrl = page.url();
    await page.getByRole("link", { name: /^Dead/ }).click();
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.getByRole("button", { name: "Pause queue" }).click();
    await page.getByText("Paused", { exact: true }).waitFor();
    await page.getByRole("button", { name: "Retry all" }).click();
    await page.getByRole("button", { name: "Retry jobs" }).click();
    await page.getByText("Retried 1 job.").waitFor();
    await page.getByRole("button", { name: "Resume", exact: true }).click();
    await page.getByRole("button", { name: "Resume queue" }).click();
    await page.getByText("Paused", { exact: true }).waitFor({ state: "detached" });

    await page.goto(queueUrl);
    await page.getByRole("button", { name: "Purge" }).click();
    await page.getByLabel('Type "mailer" to confirm').fill("mailer");
    const purge = page.getByRole("button", { name: "Purge queue" });
    expect(await purge.isDisabled()).toBe(true);
    await screenshot(page, "queue-purge");
    await queue.close({ timeoutMs: 100 });
    await running;
    await purge.click();
    await expect.poll(() => countsOn(page), patient).toBe("0 0 0 1 0");
  });
});
