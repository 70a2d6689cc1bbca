import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { string } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { topology } from "@sordini/streams";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { link, paths, type View } from "../../src/ui/routing/links.ts";
import { formatTime } from "../../src/ui/text/format.ts";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const patient = { timeout: 90_000 };
const views = Object.keys(paths) as View[];
const parameters: Record<string, Record<string, string>> = {
  "topics/:topic": { topic: "orders" },
  "groups/:group": { group: "shop" },
  "queues/:group": { group: "mailer" },
  "apps/:app": { app: "shop" },
  "cluster/brokers/:nodeId": { nodeId: "2" },
  "schemas/:subject": { subject: "orders-value" },
};

function urlOf(view: View): string {
  const prefix = /^.*:\w+/.exec(paths[view])?.[0];
  if (prefix && !parameters[prefix]) throw new Error(`Add the parameters of ${prefix} to the test`);
  const live = view === "topicMessages" ? { live: 1 } : {};
  return link<"overview">(view as "overview", { ...parameters[prefix ?? ""], ...live });
}

/** These pages stay visible, and show this text while the cluster is healthy. */
const greenOn: Partial<Record<View, string>> = {
  group: "Stable",
  queue: "Live",
  app: "Running",
  topicMessages: "Live",
};

/** What a page must say about the lists and counts that it cannot read. */
const unknowns: Partial<Record<View, RegExp>> = {
  overview: /Brokers up\s+1 of 3.*Groups\s+Unknown.*The queues are unknown/s,
  topicMessages: /missing.*Unknown\s+Pause/s,
  topics: /orders\s+Unknown/,
  topicPartitions: /Replication unknown.*Records\s+Unknown.*Size\s+Unknown/s,
  groups: /Some groups may be missing/,
  queues: /Some queues may be missing/,
  brokers: /Including \d+ with an unreachable leader.*Broker 3.*Unreachable/s,
  quorum: /Voters that respond: 1 of 3, and a leader needs 2.*Node 2\s+Unreachable/s,
  moves: /The moves are unknown|no active controller/,
  backups: /The uploads of broker 2 are unknown/,
  transactions: /The transactions are unknown/,
};

/** Returns the texts that are green or reassuring, and the numbers that are not greyed. */
function findClaims(page: Page): Promise<string[]> {
  return page.evaluate(
    `(${String.raw`() => {
    const colorOf = (name) => {
      const probe = document.body.appendChild(document.createElement("i"));
      probe.style.color = "var(" + name + ")";
      const { color } = getComputedStyle(probe);
      probe.remove();
      return color;
    };
    const [green, current] = [colorOf("--success"), colorOf("--text")];
    return [...document.querySelectorAll("body *:not(.out-of-date *)")].flatMap((element) => {
      const { color, backgroundColor } = getComputedStyle(element);
      const text = [...element.childNodes].map((node) => node.nodeValue ?? "").join("").trim();
      const isClaim =
        [color, backgroundColor].includes(green) ||
        /^(Live|Stable|Online|Running|Up|Caught up|The cluster is healthy)$/.test(text) ||
        (color === current && /^0\b/.test(text));
      return isClaim && element.checkVisibility() ? [text || element.outerHTML] : [];
    });
  }`})()`,
  );
}

async function setHidden(page: Page, isHidden: boolean): Promise<void> {
  const property = `{ value: ${isHidden}, configurable: true }`;
  await page.evaluate(`Object.defineProperty(document, "hidden", ${property});
    document.dispatchEvent(new Event("visibilitychange"))`);
}

const textOf = (page: Page) => page.locator("main").innerText();
const notice = (page: Page) => page.locator(".out-of-date").first();
const loaded = async (page: Page) => {
  await page.locator("h1").waitFor();
  await expect.poll(() => page.locator(".loading").count(), patient).toBe(0);
};

async function expectOutOfDate(view: View, page: Page, survivor: string): Promise<void> {
  await expect
    .poll(() => notice(page).innerText(), { ...patient, message: view })
    .toMatch(/no active controller, and brokers 2 and 3 are down.*\((just now|.* ago)\)/);
  expect({ view, claims: await findClaims(page) }).toEqual({ view, claims: [] });
  // The banner has the cause, so nothing may blame the broker that runs, or the configuration.
  const blame = new RegExp(
    `(Broker 1|${survivor}) did not|advertises an address|Lost the connection`,
  );
  await expect.poll(() => textOf(page), { ...patient, message: view }).not.toMatch(blame);
}

async function openAll(fixture: ConsoleFixture): Promise<Map<View, Page>> {
  // The tabs are hidden while they wait, because their requests would exceed one user's limit.
  const pages = new Map<View, Page>();
  for (const view of views) {
    const page = await fixture.open(urlOf(view));
    await loaded(page);
    const green = greenOn[view];
    if (green) await page.getByText(green, { exact: true }).first().waitFor();
    else await setHidden(page, true);
    expect({ view, text: await textOf(page) }).not.toMatchObject({
      text: expect.stringContaining("last known data"),
    });
    pages.set(view, page);
  }
  return pages;
}

describeConsole("data that is no longer live", { brokers: 3 }, (fixture) => {
  test("a tab that was hidden is out of date until its data has been replaced", async () => {
    const page = await fixture.open(link("brokers"));
    await page.clock.install();
    await page.reload();
    await expect.poll(() => findClaims(page), patient).toContain("Active");
    await setHidden(page, true);
    await page.clock.fastForward("05:00");
    const released = Promise.withResolvers<void>();
    await page.route("**/ui/api/cluster.*", (route) =>
      released.promise.then(() => route.continue()),
    );
    await setHidden(page, false);
    expect(await notice(page).innerText()).toMatch(/Waiting for newer data.*\(5 min.* ago\)/);
    expect(await findClaims(page)).toEqual([]);
    released.resolve();
    await notice(page).waitFor({ state: "detached" });
    expect(await findClaims(page)).toContain("Active");
  });

  test("without a quorum, no page shows the past as the present", {
    timeout: 600_000,
    retry: 0,
  }, async () => {
    const { client, cluster } = fixture;
    const Order = { type: "record", name: "Order", fields: [] } as const;
    const orders = { name: "orders", key: string, value: avro(Order) } as const;
    const names = ["orders", "copies", "mails"];
    await client.admin().createTopics(names.map((name) => ({ name, partitions: 3 })));
    await using producer = client.producer();
    await producer.send(orders, { key: "a", value: {} });
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    const shop = topology("shop", ({ stream }) => stream(orders).to({ ...orders, name: "copies" }));
    await using _app = await shop.start(client, { stateDir: directory.path });
    await using queue = client.queue("mails", { group: "mailer" });
    await queue.add({ value: "mail" });
    const worker = queue.run(() => undefined);

    const pages = await openAll(fixture);
    const groupPage = pages.get("group")!;
    await groupPage.getByText(/^Last commit/).waitFor();
    const killedAtMs = Date.now();
    await Promise.all([2, 3].map((nodeId) => cluster.node(nodeId).kill()));
    const bannerTime = async () => /from ([\d:]+)/.exec(await notice(groupPage).innerText())![1]!;
    const firstTime = await bannerTime();
    const lastMinute = Array.from({ length: 60 }, (_, s) => formatTime(killedAtMs - s * 1000));
    expect.soft(lastMinute).toContain(firstTime);
    const lastCommit = () => groupPage.getByText(/^Last commit/).innerText();
    await expect.poll(lastCommit).not.toBe(await lastCommit());
    for (const [view, page] of pages) {
      await setHidden(page, false);
      await expectOutOfDate(view, page, cluster.node(1).address);
      if (view in greenOn) await screenshot(page, `lost-quorum-before-${view}`);
      if (view === "group") await expectAccessible(page);
      await setHidden(page, true);
    }

    expect.soft(await bannerTime()).toBe(firstTime);

    // A page may need half a minute to give up, so several load at once.
    const waiting = [...pages];
    const reopen = async () => {
      for (let next = waiting.shift(); next; next = waiting.shift()) {
        const [view, page] = next;
        await page.reload();
        await loaded(page);
        await expect
          .poll(() => textOf(page), { ...patient, message: view })
          .toMatch(unknowns[view] ?? /./);
        await expectOutOfDate(view, page, cluster.node(1).address);
        const zeros = await page.locator(".stat", { has: page.getByText(/^0\b/) }).allInnerTexts();
        expect.soft({ view, zeros }).toEqual({ view, zeros: [] });
        await screenshot(page, `lost-quorum-after-${view}`);
        await setHidden(page, true);
      }
    };
    await Promise.all([reopen(), reopen(), reopen(), reopen()]);
    expect.soft(await textOf(pages.get("overview")!)).not.toContain("ECONNREFUSED");

    await Promise.all([2, 3].map((nodeId) => cluster.node(nodeId).start()));
    const page = pages.get("brokers")!;
    await setHidden(page, false);
    await notice(page).waitFor({ state: "detached" });
    expect(await findClaims(page)).toContain("Active");
    await queue.close();
    await worker;
  });
});
