import { expect, test } from "vitest";
import { describeConsole, screenshot } from "./harness.ts";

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
  });
});
