import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const hostileGroup = "../<img src=x onerror=alert(1)>";

describeConsole("the overview", { brokers: 3 }, (fixture) => {
  test("a new cluster is healthy, and explains the first steps", async () => {
    const page = await fixture.open("/");
    await heading(page, "The cluster is healthy").waitFor();
    await page.getByText("3 of 3").waitFor();
    await page.getByText("No groups").waitFor();
    const commands = await page.getByRole("group", { name: "commands" }).innerText();
    const { address } = fixture.cluster.node(1);
    expect(commands).toContain(`sordini topic create greetings --bootstrap ${address}\n`);
    await expectAccessible(page);
    await screenshot(page, "overview-first-run");
  });

  test("the charts show traffic, and the group that is furthest behind is listed", async () => {
    const admin = fixture.client.admin();
    await admin.createTopics([{ name: "orders", partitions: 6, replicationFactor: 3 }]);
    await admin.resetGroupOffsets(hostileGroup, { topics: ["orders"], to: "earliest" });
    keepProducing(fixture, "orders");
    const page = await fixture.open("/ui/");
    await page
      .getByRole("img", { name: /^Records over the last \d.* In was between \S+ and [1-9]/ })
      .waitFor();
    await page.getByRole("img", { name: /^Latency.* Produce was between/ }).waitFor();
    const group = page.getByRole("link", { name: hostileGroup });
    expect(await group.getAttribute("href")).toBe(`/ui/groups/${encodeURIComponent(hostileGroup)}`);
    await expectAccessible(page);
    await screenshot(page, "overview");

    // The axes are drawn on canvases, so the test records the texts of each one's latest drawing.
    await page.evaluate(`{
      const { prototype } = CanvasRenderingContext2D;
      prototype.clearRect = function () { this.canvas.dataset.labels = ""; };
      prototype.fillText = function (text) { this.canvas.dataset.labels += text + ";"; };
      null;
    }`);
    const throughput = page.getByRole("img", { name: /^Throughput/ }).locator("canvas");
    await expect
      .poll(() => throughput.getAttribute("data-labels"))
      .toMatch(/^([\d:]+;){2,}(\d+(\.5)? (bytes|kB)\/s;)+$/);
  });

  test("a broker that is killed appears as a problem until it is back", async () => {
    const page = await fixture.open("/ui/");
    await heading(page, "The cluster is healthy").waitFor();
    await fixture.cluster.node(3).kill();

    await heading(page, /The cluster is serving, but has \d problems/).waitFor();
    await page.getByText("2 of 3", { exact: true }).waitFor();
    const problem = page.getByRole("listitem").filter({ hasText: /broker 3 is down/i });
    expect(await problem.getByRole("link").getAttribute("href")).toBe("/ui/cluster/brokers/3");
    expect(await page.getByText("Lost the connection").count()).toBe(0);
    await expectAccessible(page);
    await screenshot(page, "overview-broker-down");

    await page.goto(new URL("/ui/cluster/connections", page.url()).href);
    await page.getByText(/connections of broker 3\. .*Broker 3/).waitFor();
    await page.goBack();

    await fixture.cluster.node(3).start();
    await heading(page, "The cluster is healthy").waitFor();
    await page.getByText("3 of 3").waitFor();
  });

  test("when its own node is killed, the page says so, keeps its data and reconnects", async () => {
    const page = await fixture.open("/ui/", { nodeId: 2 });
    await heading(page, "The cluster is healthy").waitFor();
    await page.getByRole("link", { name: hostileGroup }).waitFor();
    await fixture.cluster.node(2).kill();

    const banner = page.getByRole("alert").filter({ hasText: "Lost the connection to node 2" });
    await banner.waitFor();
    expect(await page.getByRole("link", { name: hostileGroup }).isVisible()).toBe(true);
    await expectAccessible(page);
    await screenshot(page, "overview-disconnected");

    await fixture.cluster.node(2).start();
    await banner.waitFor({ state: "detached" });
    await fixture.client.admin().createTopics([{ name: "later", partitions: 11 }]);
    await page.getByText("17", { exact: true }).waitFor();
  });

  test("a hidden tab stops its requests, and repeats them when it is shown", async () => {
    const page = await fixture.open("/ui/");
    await page.clock.install();
    await page.reload();
    await heading(page, "The cluster is healthy").waitFor();
    await setHidden(page, true);
    await page.clock.runFor(1000);
    await page.evaluate("globalThis.requests = 0; globalThis.realFetch = fetch; null");
    await page.evaluate("globalThis.fetch = (...all) => (requests++, realFetch(...all)); null");
    await page.clock.runFor(30_000);
    expect(await page.evaluate("requests")).toBe(0);
    await setHidden(page, false);
    await expect.poll(() => page.evaluate("requests")).toBeGreaterThan(0);
  });
});

describeConsole("the overview of a secure cluster", { secure: true }, (fixture) => {
  test("a restricted user is told what is not shown", async () => {
    await fixture.client.admin().createTopics([{ name: "mine" }, { name: "secret" }]);
    const user = await fixture.cluster.security.createUser("reader", { consume: ["mine"] });
    const page = await fixture.open("/ui/", { user });
    await heading(page, "No problem was found, but some checks were skipped").waitFor();
    await page.getByText("You lack permission").waitFor();
    const reason = page.getByText("Not fully checked").first();
    expect(await reason.isVisible()).toBe(false);
    await page.getByText("Skipped checks").click();
    await reason.waitFor();
    const topics = page.locator(".stat", { hasText: "Topics" }).getByRole("definition");
    await expect.poll(() => topics.innerText()).toBe("1");
    await expectAccessible(page);
    await screenshot(page, "overview-restricted");
  });
});

function heading(page: Page, name: string | RegExp) {
  return page.getByRole("heading", { name });
}

/** Sends records until the test ends. The linger time sets the pace. */
function keepProducing({ client }: ConsoleFixture, topic: string): void {
  const producer = client.producer({ lingerMs: 100 });
  const stop = new AbortController();
  const run = async () => {
    while (!stop.signal.aborted) {
      const values = Array.from({ length: 50 }, (_, index) => `order ${index}`);
      await Promise.all(values.map((value) => producer.send(topic, { value })));
    }
    await producer.close();
  };
  const running = run();
  onTestFinished(() => {
    stop.abort();
    return running;
  });
}

async function setHidden(page: Page, isHidden: boolean): Promise<void> {
  await page.evaluate(`
    Object.defineProperty(document, "hidden", { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  `);
}
