import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { formatDateTime } from "../../src/ui/text/format.ts";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const hostile = `<script>alert(1)</script><img src=x onerror="alert('a')">`;
/** An hour ago, at a whole minute. */
const firstRecordMs = (Math.floor(Date.now() / 60_000) - 60) * 60_000;

describeConsole("the Topics and Groups pages", { brokers: 3, secure: true }, (fixture) => {
  testTopicList(fixture);
  testPartitions(fixture);
  testTopicChanges(fixture);
  testActiveGroup(fixture);
  testResets(fixture);
  testOffsetChanges(fixture);
  testRestrictedUser(fixture);

  test("the page of a mirror names its source", async () => {
    const config = { "sordini.restore.pending": "true", "sordini.restore.source": "mirror:old/t" };
    await fixture.client.admin().createTopics([{ name: "standby", config }]);
    const page = await fixture.open("/ui/topics/standby/partitions");
    expect(await page.getByText("is a mirror").innerText()).toContain("of cluster old.");
  });

  test("a group's page leads from a waiting key to its record", async () => {
    const { client } = fixture;
    await client.admin().createTopics([{ name: "hooks", partitions: 1 }]);
    const records = ["ada", "bob", "eve"].map((key) => ({ key, value: `for ${key}` }));
    await client.producer().sendMany("hooks", records);
    await using consumer = client.consumer({ group: "hooks", from: "earliest", autoCommitMs: 20 });
    const retry = { attempts: Infinity };
    const options = { orderBy: "key", concurrency: 2, retry, onError() {} } as const;
    void consumer.run(
      "hooks",
      ({ offset }) => offset === 1 && Promise.reject(new Error("503")),
      options,
    );
    const page = await fixture.open("/ui/groups/hooks");
    await page.getByRole("link", { name: "Show record" }).click();
    await expect.poll(() => page.getByRole("dialog").textContent()).toContain("for bob");
  });
});

function testTopicList(fixture: ConsoleFixture): void {
  test("a topic is created with its configs, and a refusal is explained", async () => {
    const page = await fixture.open("/ui/topics");
    await page.getByText("No topics").waitFor();
    const dialog = await openDialog(page, "Create topic");
    await dialog.getByLabel("Name").fill(hostile);
    await dialog.getByRole("button", { name: "Create topic" }).click();
    expect(await dialog.getByRole("alert").innerText()).toContain("<script>");

    await dialog.getByLabel("Name").fill("audit");
    await dialog.getByLabel("Partitions").fill("2");
    await dialog.getByLabel("Replication factor").fill("2");
    await dialog.getByRole("button", { name: "Add config" }).click();
    await dialog.getByLabel("Key of config 1").fill("retention.ms");
    await dialog.getByLabel("Value of config 1").fill("-1");
    await inspect(page, "topic-create");
    expect(await submit(page, "Create topic")).toBe(
      "sordini topic create audit --partitions 2 --replication-factor 2 --config retention.ms=-1",
    );
    await page.waitForURL("**/topics/audit/partitions");
    expect(await configOf(fixture, "audit")).toMatchObject({ value: "-1", source: "topic" });
  });

  test("the list shows size, rate and lag, and can be filtered, sorted and starred", async () => {
    await createTopic(fixture, "orders");
    await createTopic(fixture, "refunds");
    await fixture.client.admin().resetGroupOffsets("billing", { to: 3, topics: ["orders"] });
    const page = await fixture.open("/ui/topics?filter=r%20s");
    const names = () => page.locator("tbody a").allInnerTexts();
    await expect
      .poll(() => rowsOf(page, "Topics"))
      .toEqual([
        expect.stringMatching(/^orders Online 2 2 [\d.]+ (bytes|kB) 0 14$/),
        expect.stringMatching(/^refunds Online 2 2 [\d.]+ (bytes|kB) 0 –$/),
      ]);
    await page.getByRole("button", { name: "Add refunds to favorites" }).click();
    await page.reload();
    await expect.poll(names).toEqual(["refunds", "orders"]);
    await page.getByLabel("Show internal topics").check();
    await page.getByRole("link", { name: "__consumer_offsets" }).waitFor();
    await page.getByLabel("Filter topics").fill("");
    await page.getByRole("button", { name: "Lag", exact: true }).click();
    await expect.poll(async () => (await names())[0]).toBe("orders");

    await expect
      .poll(
        async () => {
          await produce(fixture, "refunds");
          return (await rowsOf(page, "Topics")).find((row) => row.startsWith("refunds"));
        },
        { interval: 500 },
      )
      .toMatch(/(bytes|kB) [1-9][\d.]* –$/);
    await inspect(page, "topics");
  });
}

function testPartitions(fixture: ConsoleFixture): void {
  test("a topic gets more partitions and replicas, and shows the running moves", async () => {
    const admin = fixture.client.admin();
    await createTopic(fixture, "growing");
    const page = await fixture.open("/ui/topics/growing/partitions");
    await expect
      .poll(() => rowsOf(page, "Partitions"))
      .toContainEqual(expect.stringMatching(/^1 \d \d \d \d, \d 0 10 [\d.]+ (bytes|kB)$/));
    await (await openDialog(page, "Add partitions")).getByLabel("Total number").fill("3");
    expect(await submit(page, "Add partitions")).toBe("sordini topic alter growing --partitions 3");
    await page.getByText("3 fully replicated").waitFor();

    const dialog = await openDialog(page, "Change replication factor");
    await dialog.getByRole("spinbutton").fill("3");
    expect(await submit(page, "Change replication factor")).toBe(
      "sordini topic alter growing --replication-factor 3",
    );
    await expect
      .poll(async () =>
        (await admin.describeTopics(["growing"]))[0]?.partitions.map(({ isr }) => isr.length),
      )
      .toEqual([3, 3, 3]);

    // A move to a broker that is down cannot end.
    await admin.createTopics([{ name: "moving", assignments: [{ partition: 0, replicas: [1] }] }]);
    await fixture.cluster.node(3).stop();
    onTestFinished(() => fixture.cluster.node(3).start());
    await admin.movePartitions([{ topic: "moving", partition: 0, replicas: [3] }]);
    await page.getByText("3 out of sync").first().waitFor();
    await page.goto(page.url().replace("growing", "moving"));
    await page.getByText("3 joining").waitFor();
    await page.getByRole("progressbar", { name: "Move of partition 0" }).waitFor();
    await inspect(page, "topic-partitions");
  });
}

function testTopicChanges(fixture: ConsoleFixture): void {
  test("a config is edited and reset", async () => {
    await createTopic(fixture, "tuned");
    const page = await fixture.open("/ui/topics/tuned/configs");
    await expect
      .poll(() => rowsOf(page, "Configs"))
      .toContainEqual(expect.stringMatching(/^retention.ms .* 604800000 7 to 37 days Default$/));
    const dialog = await openDialog(page, "Edit retention.ms");
    await dialog.getByLabel("New value").fill("soon");
    await dialog.getByRole("button", { name: "Save" }).click();
    expect(await dialog.getByRole("alert").innerText()).toContain("soon");
    await dialog.getByLabel("New value").fill("86400000");
    await inspect(page, "topic-config-edit");
    expect(await submit(page, "Save")).toBe(
      "sordini topic alter tuned --config retention.ms=86400000",
    );
    await expect
      .poll(async () => (await rowsOf(page, "Configs"))[0])
      .toMatch(/^retention.ms How long .* 86400000 1 d 604800000 7 d This topic$/);
    await inspect(page, "topic-configs");

    await openDialog(page, "Reset retention.ms");
    expect(await submit(page, "Reset to default")).toBe(
      "sordini topic alter tuned --reset-config retention.ms",
    );
    await expect.poll(() => configOf(fixture, "tuned")).toMatchObject({ source: "default" });
  });

  test("records and the topic are deleted only after its name is typed", async () => {
    const admin = fixture.client.admin();
    await createTopic(fixture, "doomed");
    const page = await fixture.open("/ui/topics/doomed/partitions");
    const dialog = await openDialog(page, "Delete records");
    await dialog.getByText("up to 20 records from 2 partitions").waitFor();
    expect(await dialog.getByRole("button", { name: "Delete records" }).isDisabled()).toBe(true);
    await dialog.getByRole("radio", { name: "Before an offset" }).check();
    await dialog.getByLabel("First offset to keep").fill("4");
    await dialog.getByLabel("Partitions").fill("1");
    await dialog.getByText("up to 4 records from 1 partition").waitFor();
    await dialog.getByLabel("to confirm").fill("doomed");
    await inspect(page, "topic-delete-records");
    expect(await submit(page, "Delete records")).toBe(
      "sordini topic delete-records doomed --before 4 --partition 1",
    );
    expect(await admin.listOffsets(["doomed"], "earliest")).toMatchObject([
      { offset: 0 },
      { offset: 4 },
    ]);

    await (await openDialog(page, "Delete topic")).getByLabel("to confirm").fill("doomed");
    expect(await submit(page, "Delete topic")).toBe("sordini topic delete doomed");
    await page.waitForURL("**/ui/topics");
    await page.goBack();
    await page.getByText("Not found", { exact: true }).waitFor();
  });
}

function testActiveGroup(fixture: ConsoleFixture): void {
  test("an active group shows its members, trend and rebalances, and cannot be reset", async () => {
    await createTopic(fixture, "clicks");
    await fixture.client.admin().resetGroupOffsets(hostile, { to: 2, topics: ["clicks"] });
    const consumer = fixture.client.consumer({ group: hostile, autoCommitMs: false });
    const running = consumer.run("clicks", () => undefined);
    onTestFinished(async () => void (await Promise.all([consumer.close(), running])));

    const page = await fixture.open("/ui/topics/clicks/groups");
    await expect
      .poll(() => rowsOf(page, "Groups"))
      .toEqual([expect.stringContaining(`${hostile} Behind 1 16 `)]);
    await page
      .getByRole("navigation", { name: "Main" })
      .getByRole("link", { name: "Groups" })
      .click();
    await page.getByRole("heading", { name: "Groups" }).waitFor();
    await page.getByRole("link", { name: hostile }).waitFor();
    await inspect(page, "groups");
    await page.getByRole("link", { name: hostile }).click();
    await page.getByRole("heading", { name: hostile }).waitFor();
    await page.getByText("clicks: 0, 1").waitFor();
    await page.getByText(/is rebalancing because member .* joined/).waitFor();
    await expect
      .poll(
        async () => {
          await produce(fixture, "clicks");
          return page.getByText("Falling behind").count();
        },
        { interval: 1000 },
      )
      .toBe(3);
    await inspect(page, "group");

    for (const action of ["Reset offsets", "Delete group"]) {
      const dialog = await openDialog(page, action);
      await dialog.getByText("The group is active.").waitFor();
      expect(await dialog.getByRole("button", { name: action }).isDisabled()).toBe(true);
      await page.keyboard.press("Escape");
    }
  });
}

function testResets(fixture: ConsoleFixture): void {
  test("each kind of reset does what its preview says", async () => {
    await createTopic(fixture, "payments");
    await fixture.client.admin().resetGroupOffsets("ledger", { to: 5, topics: ["payments"] });
    const page = await fixture.open("/ui/groups/ledger");
    const timeMs = firstRecordMs + 7 * 60_000;
    const time = `@${new Date(timeMs).toISOString()}`;
    const localTime = formatDateTime(timeMs).replace(" ", "T").slice(0, -3);
    const resets = [
      {
        kind: "Earliest",
        flags: "--to earliest --topic payments",
        effect: "read up to 10 records again",
        offsets: [0, 0],
      },
      {
        kind: "Latest",
        flags: "--to latest --topic payments",
        effect: "skip up to 20 records",
        offsets: [10, 10],
      },
      {
        kind: "Time",
        fill: { "Local time": localTime },
        flags: `--to ${time} --topic payments`,
        effect: "read up to 6 records again",
        offsets: [7, 7],
      },
      {
        kind: "Offset",
        fill: { "Next offset": "9", "Partitions of payments": "1" },
        flags: "--to 9 --topic payments:1",
        effect: "skip up to 2 records",
        offsets: [7, 9],
      },
      {
        kind: "Shift",
        fill: { "Records to shift by": "-8" },
        flags: "--shift-by=-8",
        effect: "read up to 15 records again",
        offsets: [0, 1],
      },
    ];
    for (const { kind, fill = {}, flags, effect, offsets } of resets) {
      const dialog = await openDialog(page, "Reset offsets");
      await dialog.getByRole("radio", { name: kind, exact: true }).check();
      for (const [label, text] of Object.entries<string>(fill))
        await dialog.getByLabel(label).fill(text);
      await dialog.getByText(`The group will ${effect}.`).waitFor();
      expect(await submit(page, "Reset offsets")).toBe(`sordini group reset ledger ${flags}`);
      const committed = await fixture.client.admin().listGroupOffsets("ledger");
      expect(committed.map(({ offset }) => offset)).toEqual(offsets);
    }
  });
}

function testOffsetChanges(fixture: ConsoleFixture): void {
  test("the preview of a reset lists the old and new offset of each partition", async () => {
    await createTopic(fixture, "invoices");
    const offsets = [2, 9].map((offset, partition) => ({ topic: "invoices", partition, offset }));
    await fixture.client.admin().resetGroupOffsets("archive", { offsets });
    const page = await fixture.open("/ui/groups/archive");
    const dialog = await openDialog(page, "Reset offsets");
    await dialog.getByRole("radio", { name: "Offset", exact: true }).check();
    await dialog.getByLabel("Next offset").fill("99");
    await dialog.getByText("the range is 0 to 10").waitFor();
    await dialog.getByLabel("Next offset").fill("5");
    await dialog.getByText("will skip up to 3 records and read up to 4 records again").waitFor();
    expect(await rowsOf(page, "Preview")).toEqual([
      "invoices-0 2 → 5 Skips 3 5",
      "invoices-1 9 → 5 Repeats 4 5",
    ]);
    await inspect(page, "group-reset");
  });

  test("offsets and then the group are deleted", async () => {
    const admin = fixture.client.admin();
    await createTopic(fixture, "mails");
    await admin.resetGroupOffsets("mailer", { to: 5, topics: ["mails"] });
    const page = await fixture.open("/ui/groups/mailer");
    const dialog = await openDialog(page, "Delete offsets");
    await dialog.getByRole("checkbox", { name: "mails" }).check();
    await dialog.getByLabel("Partitions of mails").fill("0");
    expect(await submit(page, "Delete offsets")).toBe(
      "sordini group delete-offsets mailer --topic mails:0",
    );
    expect(await admin.listGroupOffsets("mailer")).toMatchObject([{ partition: 1 }]);

    await openDialog(page, "Delete group");
    expect(await submit(page, "Delete group")).toBe("sordini group delete mailer");
    await page.waitForURL("**/ui/groups");
    expect(await admin.listGroupOffsets("mailer")).toEqual([]);
  });
}

function testRestrictedUser(fixture: ConsoleFixture): void {
  test("a restricted user sees only what the ACLs allow, and why the rest is missing", async () => {
    const topics = ["public", "secret"];
    for (const topic of topics) await createTopic(fixture, topic, "ada");
    for (const group of ["readers", "others"])
      await fixture.client.admin().resetGroupOffsets(group, { to: 4, topics });
    const user = await fixture.cluster.security.createUser("reader", {
      consume: ["public"],
      groups: ["readers"],
    });
    const page = await fixture.open("/ui/topics", { user });
    const visit = (path: string) => page.goto(new URL(path, page.url()).href);
    await page.getByText("The rates are unknown").waitFor();
    await page.getByText("The size of some topics is unknown").waitFor();
    await expect.poll(() => rowsOf(page, "Topics")).toEqual(["public Online 2 2 Unknown – 12"]);
    await inspect(page, "topics-restricted");

    await visit("/ui/topics/public/partitions");
    await page.getByText("The sizes are unknown").waitFor();
    const dialog = await openDialog(page, "Add partitions");
    await dialog.getByText('Group "readers" has unfinished records').waitFor();
    expect(await dialog.getByRole("button", { name: "Add partitions" }).isDisabled()).toBe(true);
    await dialog.getByLabel("to confirm").fill("public");
    await dialog.getByRole("button", { name: "Add partitions" }).click();
    await dialog.getByText("You lack permission.").waitFor();
    await screenshot(page, "topics-restricted-dialog");

    await visit("/ui/groups");
    await expect
      .poll(() => rowsOf(page, "Groups"))
      .toEqual([expect.stringMatching(/^readers Empty 0 12 /)]);
    for (const path of [
      "groups/readers",
      "groups/others",
      "topics/secret/groups",
      "topics/public/configs",
    ]) {
      await visit(`/ui/${path}`);
      await page.getByText("You lack permission").waitFor();
    }
    await visit("/ui/groups/readers");
    await expect
      .poll(() => rowsOf(page, "Partitions"))
      .toEqual([
        expect.stringMatching(/^public 0 4 10 6 /),
        expect.stringMatching(/^public 1 4 10 6 /),
      ]);
  });
}

/** Creates a topic with two partitions of ten records, whose timestamps are a minute apart. */
async function createTopic(fixture: ConsoleFixture, name: string, key?: string): Promise<void> {
  await fixture.client.admin().createTopics([{ name, partitions: 2, replicationFactor: 2 }]);
  await produce(fixture, name, key);
}

async function produce({ client }: ConsoleFixture, topic: string, key?: string): Promise<void> {
  await using producer = client.producer();
  const records = Array.from({ length: 20 }, (_, index) => {
    const timestampMs = firstRecordMs + Math.floor(index / 2) * 60_000;
    return { key: key ?? null, value: `record ${index}`, partition: index % 2, timestampMs };
  });
  await Promise.all(records.map((record) => producer.send(topic, record)));
}

async function configOf({ client }: ConsoleFixture, name: string) {
  const [described] = await client.admin().describeConfigs([{ type: "topic", name }]);
  return described?.entries.find(({ key }) => key === "retention.ms");
}

async function rowsOf(page: Page, table: string): Promise<string[]> {
  const rows = await page.getByRole("table", { name: table }).locator("tbody tr").allInnerTexts();
  return rows.map((row) => row.replace(/\s+/g, " ").trim());
}

async function openDialog(page: Page, button: string) {
  await page.getByRole("button", { name: button, exact: true }).click();
  return page.getByRole("dialog");
}

/** Submits the open dialog, waits until it has closed, and returns the command that it showed. */
async function submit(page: Page, action: string): Promise<string> {
  const dialog = page.getByRole("dialog");
  const command = await dialog.getByRole("group", { name: "command" }).innerText();
  await dialog.getByRole("button", { name: action }).click();
  await dialog.waitFor({ state: "detached" });
  return command;
}

async function inspect(page: Page, name: string): Promise<void> {
  await screenshot(page, name);
  await expectAccessible(page);
}
