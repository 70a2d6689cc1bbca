import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

// The tests run in order, and each continues with the cluster that the previous one left.
describeConsole("the console during an outage", { brokers: 3 }, (fixture) => {
  test("after a kill, findings and events lead to the partitions and their leaders", async () => {
    const admin = fixture.client.admin();
    const { leaderId } = await admin.describeQuorum();
    // The events of the active controller would be lost with it.
    const victim = leaderId === 3 ? 2 : 3;
    const topic = { partitions: 12, replicationFactor: 3 };
    await admin.createTopics(["orders", "refunds"].map((name) => ({ name, ...topic })));
    const [before] = await admin.describeTopics(["refunds"]);
    await fixture.cluster.node(victim).kill();

    const page = await fixture.open("/ui/");
    const findings = page.getByRole("list", { name: "Findings" });
    await findings.getByRole("link", { name: `Broker ${victim}` }).waitFor();
    await findings
      .getByRole("link", { name: /^Topic / })
      .first()
      .click();
    await page.waitForURL(/\/ui\/topics\/\w+\/partitions$/);

    await page.goto(new URL("/ui/cluster/events?type=leader", page.url()).href);
    const events = page.getByRole("list", { name: "Events" });
    await events.getByText("Partitions", { exact: true }).first().click();
    await events
      .getByText(/^refunds-\d+ is led by broker \d$/)
      .first()
      .waitFor();
    await screenshot(page, "outage-events");
    await page.getByLabel("Exact topic name").fill("refunds");
    await events.getByText("orders").first().waitFor({ state: "detached" });
    const [after] = await admin.describeTopics(["refunds"]);
    const moved = before!.partitions.filter(({ leader }) => leader === victim);
    expect(moved).not.toEqual([]);
    for (const { partition } of moved) {
      const { leader } = after!.partitions[partition]!;
      const change = `(is led by broker|changed its leader from broker ${victim} to) ${leader}`;
      await events.getByText(new RegExp(`refunds-${partition} ${change}`)).waitFor();
    }
    await fixture.cluster.node(victim).start();
    await expect.poll(async () => (await admin.checkHealth()).status).toBe("healthy");
  });

  test("without a quorum, no page calls dead brokers up or unread lists empty", async () => {
    await Promise.all([2, 3].map((nodeId) => fixture.cluster.node(nodeId).kill()));
    const page = await fixture.open("/ui/");
    await stat(page, "Brokers up").getByText("1 of 3").waitFor();
    await page.getByText("Some groups may be missing").first().waitFor();
    await page.getByText("The queues are unknown").waitFor();
    await page.getByText("Some transactions may be missing").waitFor();
    await stat(page, "Groups").getByText("Unknown").waitFor();
    await page.getByText("There is no active controller, so failed leaders").waitFor();
    expect(await page.getByText("No groups").count()).toBe(0);
    await review(page, "overview");

    await page.getByRole("link", { name: "Show quorum" }).click();
    await page.getByText("Voters that respond: 1 of 3, and a leader needs 2.").waitFor();
    await row(page, "Node 2").getByText("Unreachable").waitFor();
    await review(page, "quorum");

    await tab(page, "Brokers");
    await row(page, "Broker 3").getByText("Unreachable").waitFor();
    expect(await page.getByText("Active", { exact: true }).count()).toBe(1);
    await page.getByText(/Including \d+ with an unreachable leader/).waitFor();
    await review(page, "brokers");

    await tab(page, "Moves");
    await page.getByText("The moves are unknown").waitFor();
    await tab(page, "Backups");
    await page.getByText("The uploads of broker 2 are unknown").waitFor();
    await tab(page, "Transactions");
    await page.getByText("The transactions are unknown").waitFor();
  });
});

function stat(page: Page, label: string): Locator {
  return page.locator(".stat", { hasText: label });
}

function row(page: Page, hasText: string): Locator {
  return page.getByRole("row").filter({ hasText }).first();
}

function tab(page: Page, name: string): Promise<void> {
  return page.locator(".tabs").getByRole("link", { name, exact: true }).click();
}

async function review(page: Page, name: string): Promise<void> {
  await screenshot(page, `outage-${name}`);
  await expectAccessible(page);
}
