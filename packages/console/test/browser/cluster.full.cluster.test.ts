import { Client } from "@sordini/client";
import type { Locator, Page } from "playwright-core";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const hostile = "<script>alert(1)</script>";
const throttleKey = "sordini.reassignment.throttled.rate";

// The tests run in order, and each continues with the cluster that the previous one left.
describeConsole("the cluster pages", { brokers: 3, secure: true }, (fixture) => {
  beforeAll(async () => {
    const orders = { name: "orders", partitions: 6, replicationFactor: 2 };
    await fixture.client.admin().createTopics([orders]);
    await fill(fixture, "orders");
  });

  test("a broker goes into maintenance and back, and leaders can be elected", async () => {
    const page = await fixture.open("/ui/cluster");
    await row(page, "Broker 2").getByRole("progressbar").waitFor();
    await review(page, "brokers");
    await click(page, "Elect preferred leaders");
    await submit(page, "Elect leaders", "sordini cluster elect-leaders");
    await page.getByText(/No election was needed|Elected \d/).waitFor();

    await page.getByRole("link", { name: "Broker 2" }).click();
    await page.getByText(/Node 2 can(not)? stop now/).waitFor();
    await page.getByRole("table", { name: "Log directories" }).waitFor();
    await page.getByRole("table", { name: "Configs" }).waitFor();
    await review(page, "broker");
    await click(page, "Start maintenance");
    await page.getByText(/will hand over the leadership of \d+ partitions/).waitFor();
    await submit(page, "Start maintenance", "sordini broker maintenance 2");
    await expect.poll(() => brokerOf(fixture, 2)).toMatchObject({ leaders: 0 });
    await click(page, "End maintenance");
    await submit(page, "End maintenance", "sordini broker maintenance 2 --off");
    await expect.poll(() => brokerOf(fixture, 2)).toMatchObject({ mode: "active" });
  });

  test("a config can be overridden for one broker, reverted, and set for all", async () => {
    const page = await fixture.open(`/ui/cluster/brokers/1?defaults=shown&filter=${throttleKey}`);
    await click(page, `Edit ${throttleKey}`);
    await page.getByLabel("Value").fill("5000");
    await submit(page, "Save", `sordini config set ${throttleKey}=5000 --broker 1`);
    await row(page, throttleKey).getByText("This broker").waitFor();

    await click(page, `Edit ${throttleKey}`);
    await page.getByLabel("Remove the override").check();
    await submit(page, "Save", `sordini config delete ${throttleKey} --broker 1`);
    await row(page, throttleKey).getByText("Default").waitFor();

    await click(page, `Edit ${throttleKey}`);
    await page.getByLabel("Value").fill("2000");
    await page.getByRole("radio", { name: "All brokers" }).check();
    await submit(page, "Save", `sordini config set ${throttleKey}=2000`);
    await row(page, throttleKey).getByText("All brokers").waitFor();
  });

  test("a drain and a balancing run are previewed, followed, stopped and cancelled", async () => {
    const admin = fixture.client.admin();
    const page = await fixture.open("/ui/cluster/moves");
    await page.getByText("No partition is moving").waitFor();
    await click(page, "Drain a broker");
    await page.getByRole("table", { name: "Planned moves" }).waitFor();
    await review(page, "drain-plan");
    await submit(page, "Start drain", "sordini broker drain 3");
    await page.getByText(/[1-9] moves? running and \d+ planned.* left/).waitFor();
    await page.getByRole("progressbar", { name: "Progress" }).waitFor();
    await row(page, /Throttled|Queued/).waitFor();
    await review(page, "moves");

    await click(page, "Stop drain");
    await submit(page, "Stop drain", "sordini broker drain 3 --cancel");
    const { topic, partition } = (await admin.listMoves()).at(-1)!;
    await click(page, `Cancel the move of ${topic}-${partition}`);
    await submit(page, "Cancel the move", `sordini partition cancel ${topic}:${partition}`);
    await click(page, "Cancel all");
    await submit(page, "Cancel the moves", "sordini partition cancel --all");
    await page.getByText("No partition is moving").waitFor();

    const assignments = [0, 1, 2, 3, 4, 5].map((partition) => ({ partition, replicas: [1] }));
    await admin.createTopics([{ name: "skewed", assignments }]);
    await fill(fixture, "skewed");
    await click(page, "Balance");
    await submit(page, "Start balancing", "sordini cluster balance");
    await page.getByRole("progressbar", { name: "Progress" }).waitFor();
    await click(page, "Stop balancing");
    await submit(page, "Stop balancing", "sordini cluster balance --cancel");
    expect(await admin.stopBalancing({ validateOnly: true })).toEqual({ wasRunning: false });
    await admin.cancelMoves(["orders", "skewed"]);
  });

  test("a throttled client is listed with its name, principal and quota", async () => {
    const user = await fixture.cluster.security.createUser("greedy", { produce: ["limited"] });
    const entity = { user: user.name };
    await fixture.client.admin().alterQuotas([{ entity, limits: { producerByteRate: 100 } }]);
    // The leaders of "orders" may still be moving, and a retry would throttle a second connection.
    const limited = { name: "limited", partitions: 6, replicationFactor: 2 };
    await fixture.client.admin().createTopics([limited]);
    await fill(fixture, "limited");
    const client = new Client({ ...user.clientOptions, clientId: hostile });
    const producer = client.producer();
    onTestFinished(() => client.close());
    await producer.send("limited", { value: crypto.getRandomValues(new Uint8Array(60_000)) });

    const page = await fixture.open("/ui/cluster/connections");
    await row(page, "producer_byte_rate").waitFor();
    await review(page, "connections");
    await page.getByLabel("Show").selectOption("Throttled");
    await expect.poll(() => page.getByRole("row").count()).toBe(2);
    const cells = await page.getByRole("cell").allInnerTexts();
    expect(cells.slice(0, 2)).toEqual([hostile, "User:greedy"]);
  });

  test("an open transaction is described and aborted", async () => {
    await using producer = fixture.client.producer({
      transactionalId: hostile,
      transactionTimeoutMs: 600_000,
    });
    const transaction = await producer.transaction();
    await transaction.send("orders", { partition: 1, value: "pending" });
    const page = await fixture.open("/ui/cluster/transactions");
    await row(page, "Ongoing").waitFor();
    await review(page, "transactions");
    await page.getByRole("link", { name: hostile }).click();
    await page.getByRole("link", { name: "orders-1" }).waitFor();
    await review(page, "transaction");
    await click(page, "Abort transaction");
    await submit(page, "Abort", `sordini txn abort '${hostile}' --yes`);
    await page.getByRole("dialog").getByText("CompleteAbort").waitFor();
    await expect(transaction.commit()).rejects.toThrow(/abort|fenced/i);
  });

  test("the timeline and the quorum show a killed node, and admit the gap it leaves", async () => {
    const { leaderId } = await fixture.client.admin().describeQuorum();
    const victim = leaderId === 3 ? 2 : 3;
    const page = await fixture.open("/ui/cluster/events");
    const quorum = await fixture.open("/ui/cluster/quorum");
    await event(page, "topic.created").waitFor();
    await quorum.getByText("3 of 3").waitFor();
    await fixture.cluster.node(victim).kill();

    await page.getByText(`Cannot read the events of node ${victim}`).waitFor();
    await event(page, "broker.fenced").waitFor();
    await review(page, "events");
    await row(quorum, `Node ${victim}`).getByText("Down").waitFor();
    await review(quorum, "quorum");
    await click(quorum, "Restart check for node 1");
    await quorum.getByText("Node 1 cannot stop now").waitFor();
    await screenshot(quorum, "cluster-stop-check");

    await fixture.cluster.node(victim).start();
    await page.getByText(`Node ${victim} has restarted or dropped old events`).waitFor();
    await page.getByLabel("Type").selectOption("ISR changes");
    await page.getByLabel("Node", { exact: true }).selectOption(`Node ${victim}`);
    await page.getByLabel("Exact topic name").fill("orders");
    await event(page, "broker.fenced").waitFor({ state: "detached" });
    await event(page, "isr.shrunk").waitFor();
    expect(new URL(page.url()).search).toBe(`?type=isr&node=${victim}&topic=orders`);
    await page.getByLabel("Exact topic name").fill("other");
    await page.getByText("No events match").waitFor();
  });

  test("a restricted user sees the brokers, and is told what is denied", async () => {
    const user = await fixture.cluster.security.createUser("reader", { consume: ["orders"] });
    const page = await fixture.open("/ui/cluster/brokers", { user });
    await page.getByText("Cannot read the disk use").waitFor();
    await screenshot(page, "cluster-restricted");
    for (const name of ["Quorum", "Events", "Moves", "Connections"]) {
      await page.getByRole("link", { name, exact: true }).click();
      await page.locator(".tabs [aria-current]", { hasText: name }).waitFor();
      await page.getByText("You lack permission").waitFor();
    }
    await page.getByRole("link", { name: "Transactions" }).click();
    await page.getByText("No transactions").waitFor();

    await page.getByRole("link", { name: "Brokers" }).click();
    await page.getByRole("link", { name: "Broker 1" }).click();
    await expect.poll(() => page.getByText("You lack permission").count()).toBe(3);
    await screenshot(page, "cluster-restricted-broker");
    await click(page, "Start maintenance");
    const dialog = page.getByRole("dialog");
    await dialog.getByText("You lack permission").waitFor();
    expect(await button(dialog, "Start maintenance").isDisabled()).toBe(true);
  });
});

function button(parent: Page | Locator, name: string): Locator {
  return parent.getByRole("button", { name, exact: true });
}

function click(page: Page, name: string): Promise<void> {
  return button(page, name).click();
}

function row(page: Page, hasText: string | RegExp): Locator {
  return page.getByRole("row").filter({ hasText }).first();
}

function event(page: Page, type: string): Locator {
  return page.getByRole("list", { name: "Events" }).getByText(type, { exact: true }).first();
}

/** Checks the command that the open dialog shows, submits the dialog, and waits until it closes. */
async function submit(page: Page, action: string, command: string): Promise<void> {
  const shown = page.getByRole("dialog").getByRole("group", { name: "command", exact: true });
  expect(await shown.innerText()).toBe(command);
  await button(page.getByRole("dialog"), action).click();
  await shown.waitFor({ state: "detached" });
}

async function review(page: Page, name: string): Promise<void> {
  await screenshot(page, `cluster-${name}`);
  await expectAccessible(page);
}

async function brokerOf({ client }: ConsoleFixture, nodeId: number) {
  const { brokers } = await client.admin().describeCluster();
  return brokers.find((broker) => broker.nodeId === nodeId);
}

/** Writes so much to each of six partitions that a throttled move of one takes minutes. */
async function fill({ client }: ConsoleFixture, topic: string): Promise<void> {
  await using producer = client.producer();
  for (let partition = 0; partition < 6; partition++) {
    const value = crypto.getRandomValues(new Uint8Array(60_000));
    for (let count = 0; count < 10; count++) await producer.send(topic, { partition, value });
  }
}
