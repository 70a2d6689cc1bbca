// A dialog may stay open while the cluster changes, and its change may outlast the dialog.

import { NonRetriableError } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { link } from "../../src/ui/routing/links.ts";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const submitButton = (page: Page) => page.getByRole("dialog").locator("button[type=submit]");

describeConsole("a dialog that is out of date", {}, (fixture) => {
  test("a dialog says why it cannot be submitted, and ignores spaces around a name", async () => {
    const page = await fixture.open(link("quotas"));
    await page.getByRole("button", { name: "Set quotas" }).first().click();
    await page
      .getByRole("dialog")
      .getByLabel("User", { exact: true })
      .pressSequentially("my shop ");
    await page.getByText("Enter a new limit as a number.").waitFor();
    await screenshot(page, "dialog-obstacle");
    await page.getByRole("spinbutton").first().fill("1000");
    await submitButton(page).click();
    await page.locator(".toast").waitFor();
    const quotas = await fixture.client.admin().describeQuotas();
    expect(quotas.map(({ entity }) => entity)).toEqual([{ user: "my shop" }]);
  });

  test("offsets that are already gone are not reported as deleted", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "orders", partitions: 2 }]);
    await admin.resetGroupOffsets("billing", { to: "earliest", topics: ["orders"] });
    const page = await fixture.open(link("group", { group: "billing" }));
    await click(page, "Delete offsets");
    await page.route("**/ui/api/groups.describe", () => undefined);
    await page.getByRole("checkbox", { name: "orders" }).check();
    await admin.deleteGroupOffsets("billing", ["orders"]);
    await submitButton(page).click();
    expect(await page.locator(".toast p").innerText()).toContain("Nothing changed.");
  });

  test("the failure of a change is shown after the user has left its page", async () => {
    await fixture.client.admin().createTopics([{ name: "mails", partitions: 1 }]);
    await using queue = fixture.client.queue("mails");
    await queue.addMany([{ value: "bad" }]);
    void queue.run(() => Promise.reject(new NonRetriableError("No such address")));
    await expect.poll(() => queue.counts(), { timeout: 60_000 }).toMatchObject({ dead: 1 });
    const page = await fixture.open(link("queues"));
    await page.getByRole("link", { name: "mails.queue" }).click();
    await page.getByRole("link", { name: /^Dead/ }).click();
    const left = Promise.withResolvers<void>();
    await page.route("**/ui/api/queues.retryAll", async (route) => {
      await left.promise;
      const failure = { status: 500, code: "UNKNOWN_SERVER_ERROR", message: "It broke." };
      const body = `{"kind":"keep-alive"}\n${JSON.stringify({ kind: "failure", failure })}\n`;
      await route.fulfill({ contentType: "application/x-ndjson", body });
    });
    await click(page, "Retry all");
    await submitButton(page).click();
    await page.evaluate("history.go(-2)");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    left.resolve();
    await page.locator(".toast", { hasText: "It broke." }).waitFor({ timeout: 20_000 });
  });

  test("the overview names the groups that it could not check", async () => {
    const page = await fixture.open(link("topics"));
    const unknown = { members: 1, lag: null, lagMs: null, commitAgeMs: null, isChecked: false };
    const groups = ["billing", "b", "c"].map((group) => ({ group, ...unknown, problems: [] }));
    const json = { groups, complete: true, warnings: [] };
    await page.route("**/ui/api/groups.list", (route) => route.fulfill({ json }));
    await page.getByRole("link", { name: "Overview" }).click();
    const notice = page.getByText("3 groups could not be checked, and may be stalled:");
    await notice.getByRole("link", { name: "billing" }).waitFor({ timeout: 20_000 });
    await screenshot(page, "overview-unchecked");
    await expectAccessible(page);
  });
});
