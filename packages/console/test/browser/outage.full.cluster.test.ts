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

describeConsole("the overview of stuck work", { brokers: 2 }, (fixture) => {
  test("a queue without a worker and an open transaction come before the numbers", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "mail" }, { name: "orders" }]);
    await admin.resetQueue("mailers", { topics: ["mail"], to: "earliest" });
    await using plain = fixture.client.producer();
    await plain.send("mail", { value: "welcome" });
    const options = { transactionalId: "billing", transactionTimeoutMs: 600_000 };
    await using producer = fixture.client.producer(options);
    const transaction = await producer.transaction();
    await transaction.send("orders", { value: "pending" });

    const page = await fixture.open("/ui/");
    const stuck = page.getByRole("list", { name: "Stuck work" });
    await stuck.getByText("mailers has no worker, with 1 unfinished job.").waitFor();
    await stuck.getByText("billing has been open for").waitFor();
    const topOf = async (locator: Locator) => (await locator.boundingBox())!.y;
    expect(await topOf(stuck)).toBeLessThan(await topOf(stat(page, "Brokers up")));
    await review(page, "stuck");
    await page.setViewportSize({ width: 390, height: 800 });
    await stuck.getByRole("link", { name: "billing" }).click();
    await page.getByRole("button", { name: "Abort transaction" }).waitFor();
    await transaction.abort();
  });

  test("a list that cannot be read is not hidden, and an old verdict is not green", async () => {
    const page = await fixture.open("/ui/");
    await page.getByRole("heading", { name: "The cluster is healthy" }).waitFor();
    const json = { status: 500, code: "UNKNOWN_SERVER_ERROR", message: "It broke." };
    await page.route(/api\/(apps\.list|overview\.health)/, (route) =>
      route.fulfill({ status: 500, json }),
    );
    await page.getByRole("heading", { name: "The cluster's health is unknown" }).waitFor();
    await page.locator(".card", { hasText: "All apps" }).getByText("It broke.").waitFor();
  });

  test("a phone wraps the names of settings only after their dots", async () => {
    for (const path of ["/ui/cluster/brokers/1?defaults=1", "/ui/topics/orders/configs"]) {
      const page = await fixture.open(path);
      await page.setViewportSize({ width: 390, height: 800 });
      await row(page, "min.insync.replicas").waitFor();
      const broken = await page.evaluate(`[...document.querySelectorAll("td:first-child .mono")]
        .flatMap((name) => [...name.childNodes])
        .filter((part) => {
          const range = document.createRange();
          range.selectNodeContents(part);
          return range.getClientRects().length > 1;
        })
        .map((part) => part.textContent)`);
      expect(broken).toEqual([]);
    }
  });
});

describeConsole("a drain that has ended", { brokers: 2 }, (fixture) => {
  test("is no longer shown as running", async () => {
    const admin = fixture.client.admin();
    await admin.drainBroker(2);
    await admin.waitForDrain(2);
    const page = await fixture.open("/ui/");
    await page.getByText("Broker 2 is drained, and will get no replicas.").waitFor();
    await page.getByRole("link", { name: "Broker 2" }).click();
    await page.getByText("Drained", { exact: true }).waitFor();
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
