// Every dialog that changes a topic, group or queue stays open while its target is created again.

import { NonRetriableError } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { endpoints } from "../../src/api/endpoints/index.ts";
import { link } from "../../src/ui/routing/links.ts";
import { describeConsole } from "./harness.ts";

const partitions = (topic: string) => link("topicPartitions", { topic });
const configs = (topic: string) => link("topicConfigs", { topic });
const messages = (topic: string) => link("topicMessages", { topic });
const record = (topic: string) => `${messages(topic)}?record=0-0`;
const group = (name: string) => link("group", { group: name });
const deadJobs = (name: string) => `${link("queue", { group: name })}?state=dead`;

interface Row {
  readonly endpoint: keyof typeof endpoints;
  readonly path: (name: string) => string;
  readonly button: string | RegExp;
  /** Fills in what the dialog needs besides the typed name. */
  readonly fill?: (page: Page, name: string) => Promise<void>;
}

const check = (label: string | RegExp, page: Page) =>
  page.getByRole("dialog").getByRole("checkbox", { name: label }).check();

const rows: Row[] = [
  {
    endpoint: "topics.setConfig",
    path: configs,
    button: "Edit retention.ms",
    fill: (page) => page.getByLabel("New value").fill("1s"),
  },
  { endpoint: "topics.setConfig", path: configs, button: "Reset retention.ms" },
  { endpoint: "topics.addPartitions", path: partitions, button: "Add partitions" },
  { endpoint: "topics.setReplicationFactor", path: partitions, button: /replication factor/i },
  { endpoint: "topics.deleteRecords", path: partitions, button: "Delete records" },
  { endpoint: "topics.delete", path: partitions, button: "Delete topic" },
  { endpoint: "messages.produce", path: messages, button: "Produce" },
  { endpoint: "messages.produce", path: record, button: "Edit and resend" },
  { endpoint: "messages.resend", path: record, button: "Resend" },
  {
    endpoint: "messages.redrive",
    path: messages,
    button: "Redrive all",
    fill: (page) => check("Skip unmatched letters for good", page),
  },
  { endpoint: "moves.cancel", path: () => link("moves"), button: /^Cancel all/ },
  { endpoint: "groups.reset", path: group, button: "Reset offsets" },
  {
    endpoint: "groups.deleteOffsets",
    path: group,
    button: "Delete offsets",
    fill: (page, name) => check(name, page),
  },
  { endpoint: "groups.delete", path: group, button: "Delete group" },
  { endpoint: "queues.setPaused", path: deadJobs, button: "Pause" },
  { endpoint: "queues.retryAll", path: deadJobs, button: "Retry all" },
  {
    endpoint: "queues.purge",
    path: deadJobs,
    button: "Purge",
    fill: (page) => check(/^Also remove/, page),
  },
  { endpoint: "jobs.change", path: deadJobs, button: /^Remove/ },
];

const kindOf = (name: string) => (endpoints[name as Row["endpoint"]] as { target?: string }).target;

test("each change of a topic, group or queue has a row", () => {
  const changes = Object.keys(endpoints).filter((name) =>
    /topic|group|queue/.test(kindOf(name) ?? ""),
  );
  expect(new Set(rows.map(({ endpoint }) => endpoint))).toEqual(new Set(changes));
});

describeConsole("a recreated target", {}, (fixture) => {
  async function createTopic(name: string) {
    const config = { "retention.ms": "86400000" };
    await fixture.client.admin().createTopics([{ name, partitions: 1, config }]);
    await using producer = fixture.client.producer();
    const headers = name.includes("redrive") ? { "__connect.errors.topic": "origin" } : {};
    await producer.sendMany(name, [
      { value: "first", headers },
      { value: "second", headers },
    ]);
  }

  async function createDeadJobs(name: string) {
    await using queue = fixture.client.queue(name, { group: name });
    void queue.run(() => Promise.reject(new NonRetriableError("No such address")));
    await expect.poll(() => queue.counts(), { timeout: 60_000 }).toMatchObject({ dead: 2 });
  }

  /** A move on a single broker would end at once, so the page is told of one. */
  const showMove = (page: Page, topic: string) =>
    page.route("**/ui/api/moves.list", (route) => {
      const progress = { bytesLeft: 1, bytesTotal: 2, bytesPerSecond: 0, timeLeftMs: null };
      const move = { topic, partition: 0, from: [1], to: [2], waits: [], ...progress };
      return route.fulfill({
        json: { moves: [move, { ...move, partition: 1 }], isBalancing: false, brokers: [] },
      });
    });

  test.each(rows)("is spared by $button ($endpoint)", async (row) => {
    const { endpoint, button } = row;
    const admin = fixture.client.admin();
    const name = `${endpoint.replace(".", "-")}-${rows.indexOf(row)}`;
    const commit = (to: number) => admin.resetGroupOffsets(name, { to, topics: [name] });
    await createTopic(name);
    if (endpoint === "messages.redrive") await createTopic("origin");
    if (endpoint.startsWith("groups.")) await commit(1);
    if (kindOf(endpoint) === "queue") await createDeadJobs(name);
    const page = await fixture.open(row.path(name));
    if (endpoint === "moves.cancel") await showMove(page, name);
    await page.getByRole("button", { name: button, exact: true }).first().click();
    await row.fill?.(page, name);
    if (/^topics\.delete|purge/.test(endpoint)) await page.getByLabel(/to confirm/).fill(name);
    if (endpoint === "messages.redrive") await page.getByText(`--allow ${name}`).waitFor();
    const submit = page.getByRole("dialog").locator("button[type=submit]");
    await submit.click({ trial: true });

    // A page that finds its target missing closes the dialog, so its polls have to wait.
    const recreated = Promise.withResolvers<void>();
    await page.route("**/ui/api/*", (route) => recreated.promise.then(() => route.fallback()));
    if (kindOf(endpoint) === "group") {
      await admin.deleteGroups([name]);
      await commit(2);
    } else {
      await admin.deleteTopics([name]);
      await createTopic(name);
    }
    if (endpoint === "groups.reset") await commit(1);
    if (kindOf(endpoint) === "queue") await createDeadJobs(name);
    recreated.resolve();
    const describe = () =>
      Promise.all([
        admin.describeTopics([name]),
        admin.describeConfigs([{ type: "topic", name }]),
        admin.listOffsets([name], "earliest"),
        admin.listOffsets([name], "latest"),
        endpoint.startsWith("groups.") && admin.listGroupOffsets(name),
      ]);
    const before = await describe();
    // An attempt refreshes every query, so the second one follows a poll that saw the new target.
    const hasPreviewOfOld = /resend/i.test(String(button));
    for (let attempt = 0; attempt < (hasPreviewOfOld ? 1 : 2); attempt++) {
      const refreshed = page
        .waitForResponse(`**/api/${endpoint}`)
        .then(() => page.waitForResponse(/api\/(topics.identify|jobs.list)/));
      await submit.click();
      await refreshed;
      await page.getByText(`"${name}" was created again`).waitFor();
    }
    expect(await describe()).toEqual(before);
  });
});
