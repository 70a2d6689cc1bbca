import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { string } from "@sordini/client";
import { topology } from "@sordini/streams";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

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
    const stuck = page.getByRole("list", { name: "Needs attention" });
    await stuck.getByText("mailers has no worker, with 1 unfinished job.").waitFor();
    await stuck.getByText("billing has been open for").waitFor();
    const topOf = async (locator: Locator) => (await locator.boundingBox())!.y;
    expect(await topOf(stuck)).toBeLessThan(await topOf(page.getByText("Brokers up")));
    await screenshot(page, "overview-stuck");
    await expectAccessible(page);
    await page.setViewportSize({ width: 390, height: 800 });
    await stuck.getByRole("link", { name: "billing" }).click();
    await page.getByRole("button", { name: "Abort transaction" }).waitFor();
    await transaction.abort();
  });

  test("the page of an app explains the problems of its group", async () => {
    const admin = fixture.client.admin();
    const clicks = { name: "clicks", key: string, value: string } as const;
    await admin.createTopics([{ name: "clicks" }, { name: "copies" }]);
    await using producer = fixture.client.producer();
    await producer.send("clicks", { value: "read" });
    await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-console-"));
    const copier = topology(
      "copier",
      ({ stream }) => void stream(clicks).to({ ...clicks, name: "copies" }),
    );
    const app = await copier.start(fixture.client, { stateDir: directory.path });
    await expect.poll(() => app.counts.processed).toBe(1);
    await app.close();
    for (const value of ["lost", "also lost"]) await producer.send("clicks", { value });
    await admin.deleteRecords([{ topic: "clicks", partition: 0, beforeOffset: 3 }]);
    const page = await fixture.open("/ui/apps/copier");
    await page.getByText("clicks-0: the records from offset 1 to 2 are gone.").waitFor();
  });

  test("a list that cannot be read is not hidden, and an old verdict is not green", async () => {
    const page = await fixture.open("/ui/");
    await page.getByRole("heading", { name: "The cluster is healthy" }).waitFor();
    const json = { status: 500, code: "UNKNOWN_SERVER_ERROR", message: "It broke." };
    await page.route(/api\/(apps\.list|overview\.health)/, (route) =>
      route.fulfill({ status: 500, json }),
    );
    await page.getByRole("heading", { name: "The cluster's health is unknown" }).waitFor();
    await page.locator(".out-of-date").getByText("It broke.").waitFor();
    await page.reload();
    await page.locator(".card", { hasText: "All apps" }).getByText("It broke.").waitFor();
  });

  test("a phone wraps the names of settings only after their dots", async () => {
    for (const path of ["/ui/cluster/brokers/1?defaults=1", "/ui/topics/orders/configs"]) {
      const page = await fixture.open(path);
      await page.setViewportSize({ width: 390, height: 800 });
      await page.getByRole("row").filter({ hasText: "min.insync.replicas" }).first().waitFor();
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

describeConsole("a broker that has died", { brokers: 3 }, (fixture) => {
  test("lists the leader changes that it caused, and is not approved for a stop", async () => {
    const admin = fixture.client.admin();
    const victim = (await admin.describeQuorum()).leaderId === 3 ? 2 : 3;
    const replicas = [victim, 1];
    const assignments = [0, 1, 2, 3, 4, 5].map((partition) => ({ partition, replicas }));
    await admin.createTopics([{ name: "orders", assignments }]);
    const page = await fixture.open(`/ui/cluster/brokers/${victim}`);
    await page.getByText("can stop now").waitFor();
    await fixture.cluster.node(victim).kill();
    await page.getByText(`Node ${victim} is not in service.`).waitFor();
    expect(await page.getByText("can stop now").count()).toBe(0);
    await screenshot(page, "broker-dead");
    await page.getByRole("link", { name: "Events" }).click();
    await page.getByText(`changed its leader from broker ${victim} to 1`).first().waitFor();
    await page.getByText("more partitions changed their leader").waitFor();
  });

  test("has a progress bar for its drain, although the bytes to copy are unknown", async () => {
    const admin = fixture.client.admin();
    const { nodeId } = (await admin.describeCluster()).brokers.find(({ fenced }) => fenced)!;
    await fixture.cluster.node(nodeId).start();
    await admin.createTopics([
      { name: "lone", assignments: [{ partition: 0, replicas: [nodeId] }] },
    ]);
    await fixture.cluster.node(nodeId).kill();
    const isFenced = async () =>
      (await admin.describeCluster()).brokers.some((each) => each.fenced);
    await expect.poll(isFenced, { timeout: 20_000 }).toBe(true);
    await admin.drainBroker(nodeId);
    // A moving partition without a leader has no size.
    await admin.movePartitions([{ topic: "lone", partition: 0, replicas: [1] }]);
    const page = await fixture.open("/ui/cluster/moves");
    const summary = page.getByText(/running and \d+ planned/);
    expect(await summary.innerText()).not.toContain("left");
    await page.getByRole("progressbar", { name: "Progress" }).waitFor();
    await screenshot(page, "drain-unknown");
  });
});
