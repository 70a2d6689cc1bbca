import type { OutgoingRecord } from "@sordini/client";
import { writeFrame } from "@sordini/schemas/wire";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const settings = { "offsets.topic.num.partitions": "1" };

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last();
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true }).last();
const column = (page: Page, index: number) =>
  page.locator(`tbody td:nth-child(${index})`).allInnerTexts();
const latin1 = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("latin1");

async function append(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).press("Control+End");
  await page.keyboard.type(text);
}

async function produce(page: Page, stored: string): Promise<void> {
  await page.getByRole("dialog").getByRole("button", { name: "Produce" }).click();
  await page.getByText(`Stored at offset ${stored}.`).waitFor();
}

function helpersOf(fixture: ConsoleFixture) {
  const send = async (topic: string, records: readonly OutgoingRecord[]) => {
    await using producer = fixture.client.producer();
    await producer.sendMany(topic, records);
  };
  return {
    send,
    create: async (name: string, records: readonly OutgoingRecord[], partitions = 1) => {
      await fixture.client.admin().createTopics([{ name, partitions }]);
      await send(name, records);
    },
    /** Returns the key, value and headers of the last record, with their bytes in Latin-1. */
    readLast: async (topic: string) => {
      await using consumer = fixture.client.consumer({ from: "earliest", stopAtEnd: true });
      let last: unknown[] = [];
      for await (const record of consumer.subscribe(topic)) {
        const headers = [...record.headers].map(([name, bytes]) => [name, latin1(bytes)]);
        last = [latin1(record.key), latin1(record.value), ...headers];
      }
      return last;
    },
  };
}

describeConsole("editing and producing records", { settings }, (fixture) => {
  const { create, send, readLast } = helpersOf(fixture);

  test("keeps the Protobuf type, the version and unknown fields, and names the type", async () => {
    const registry = fixture.client.schemaRegistry();
    const register = (more: string) =>
      registry.register("orders-value", {
        schemaType: "PROTOBUF",
        schema: `syntax = "proto3"; package shop; message OrderCreated { string id = 1; }
          message OrderRefunded { string id = 1; ${more} }`,
      });
    const { id } = await register("");
    await register("int32 cents = 2;");
    const refund = (letter: string) =>
      writeFrame(id, Buffer.from(`\x02\x02\x0a\x01${letter}\x78\x01`));
    await create("orders", [{ value: refund("a") }]);
    const page = await fixture.open("/ui/topics/orders");
    await expect.poll(() => column(page, 5)).toEqual(["OrderRefunded"]);
    await screenshot(page, "edit-types");
    await page.getByRole("link", { name: "Offset 0 of" }).click();
    await page.getByText(`schema ${id}, shop.OrderRefunded`).waitFor();
    await button(page, "Edit and resend").click();
    await page.getByText("with orders-value, version 1.").waitFor();
    expect(await field(page, "Value message type").inputValue()).toBe("shop.OrderRefunded");
    await field(page, "Value message type").selectOption("shop.OrderCreated");
    await page.getByText("The value gets another schema or message type").waitFor();
    await screenshot(page, "edit-protobuf");
    await expectAccessible(page);
    await field(page, "Value message type").selectOption("shop.OrderRefunded");
    await field(page, "Value").fill('{"id":"b"}');
    await produce(page, "1 of orders-0");
    expect(await readLast("orders")).toEqual([null, latin1(refund("b"))]);

    await button(page, "Produce").click();
    await page.getByText("with orders-value, version 2.").waitFor();
    await button(page, "Change value schema").click();
    await field(page, "Value schema").selectOption({ label: "orders-value, version 1" });
    await field(page, "Value message type").selectOption("shop.OrderRefunded");
    await field(page, "Value").fill('{"id":"c"}');
    await produce(page, "2 of orders-0");
    expect(await readLast("orders")).toEqual([null, latin1(refund("c").subarray(0, -2))]);
  });

  test("keeps line breaks, unusual headers and the partition", async () => {
    const long = "x".repeat(100_000);
    const headers = [
      ["lines", "l1\nl2"],
      ["a\r\nb", ""],
      ["twice", Uint8Array.of(0xff)],
      ["twice", null],
      ["long", long],
    ] as const;
    await create("lines", [{ key: "", value: "a\r\nb", headers, partition: 5 }], 7);
    const page = await fixture.open("/ui/topics/lines?record=5-0&dialog=edit");
    await append(page, "Value", "X");
    await append(page, "Header 1 value", "Y");
    await append(page, "Header 2 name", "Z");
    expect(await page.getByRole("dialog").innerText()).toMatch(/^Headers$/m);
    await screenshot(page, "edit-lines");
    await expectAccessible(page);
    await produce(page, "1 of lines-5");
    expect(await readLast("lines")).toEqual([
      "",
      "a\r\nbX",
      ["lines", "l1\nl2Y"],
      ["a\r\nbZ", ""],
      ["twice", "\xff"],
      ["twice", null],
      ["long", long],
    ]);
  });

  test("an edited dead letter goes to its partition, unless its key changes", async () => {
    await create("mail", [], 3);
    const origin = { "sordini.dead-letter.topic": "mail", "sordini.dead-letter.partition": "2" };
    await create("mail-failed", [
      { key: "k", value: "a\rb", headers: { ...origin, own: "1\r\n" } },
    ]);
    const page = await fixture.open("/ui/topics/mail-failed?record=0-0&dialog=edit");
    await append(page, "Key", "2");
    await expect.poll(() => field(page, "Partition").inputValue()).toBe("");
    await page.keyboard.press("Backspace");
    await append(page, "Value", "X");
    await produce(page, "0 of mail-2");
    expect(await readLast("mail")).toEqual(["k", "a\rbX", ["own", "1\r\n"]]);
  });

  test.each([
    ["edit", "Produce"],
    ["resend", "Resend"],
  ])("the %s dialog never copies a record of a recreated topic", async (dialog, action) => {
    const topic = `renewed-${dialog}`;
    await create(topic, [{ key: "k", value: "seen" }]);
    const page = await fixture.open(`/ui/topics/${topic}?record=0-0&dialog=${dialog}`);
    if (dialog === "edit") await append(page, "Key", "2");
    await button(page, action).click({ trial: true });
    await fixture.client.admin().deleteTopics([topic]);
    await create(topic, [{ key: "other", value: "unseen" }]);
    await button(page, action).click();
    const outcome = page.getByText(/Stored at|created again/).first();
    expect(await outcome.innerText()).toContain("created again");
    expect(await readLast(topic)).toEqual(["other", "unseen"]);
  });

  test("neither Enter nor Escape ends a draft, and its error stays in view", async () => {
    await create("drafts", []);
    const page = await fixture.open("/ui/topics/drafts?dialog=produce");
    await field(page, "Value").fill("{\n".repeat(12));
    for (let count = 0; count < 6; count++) await button(page, "Add header").click();
    await field(page, "Header 1 name").fill("trace");
    await page.getByRole("dialog").getByRole("button", { name: "Produce" }).click({ trial: true });
    await field(page, "Header 1 name").press("Enter");
    for (let count = 0; count < 3; count++) await page.keyboard.press("Escape");
    await page.getByText("You have edits that were not sent.").waitFor();
    await field(page, "Value format").selectOption("json");
    const box = await page.getByText("The value is invalid").boundingBox();
    expect(box!.y + box!.height).toBeLessThan(page.viewportSize()!.height);
    await field(page, "Value format").selectOption("text");
    await produce(page, "0 of drafts-0");
  });

  test("the schema dialog keeps its draft too, and keeps its error in view", async () => {
    const page = await fixture.open("/ui/schemas");
    await page.setViewportSize({ width: 390, height: 560 });
    await button(page, "Register schema").click();
    await field(page, "Subject").fill("broken");
    await field(page, "Schema").fill("{");
    await page.keyboard.press("Escape");
    await page.getByText("You have edits that were not sent.").waitFor();
    await button(page, "Check compatibility").click();
    const alert = page.getByRole("dialog").getByRole("alert");
    await alert.waitFor();
    await field(page, "Subject").scrollIntoViewIfNeeded();
    const [error, footer] = [
      await alert.boundingBox(),
      await page.locator(".dialog-footer").boundingBox(),
    ];
    expect(error!.y + error!.height).toBeLessThanOrEqual(footer!.y);
  });

  test("a column shows a late field of a wide record, and tells 5 from its text", async () => {
    const filler = Object.fromEntries(Array.from({ length: 400 }, (_, n) => [`field${n}`, n]));
    const values = [{ ...filler, late: "5" }, { ...filler, late: 5 }, filler];
    await create(
      "wide",
      values.map((value) => ({ value: JSON.stringify(value) })),
    );
    const page = await fixture.open("/ui/topics/wide?from=oldest&columns=field0&dialog=columns");
    await field(page, "Another field").fill("late");
    await button(page, "Add field").click();
    await expect.poll(() => column(page, 6)).toEqual(['"5"', "5", ""]);
    await page.goto(new URL("?live=1&columns=late", page.url()).href);
    await expect.poll(() => column(page, 5)).toEqual(["", "5", '"5"']);
  });

  test("a live tail continues with a topic that was created again", async () => {
    await create("again", [{ key: "old", value: "" }]);
    const page = await fixture.open("/ui/topics/again?live=1");
    await expect.poll(() => column(page, 4)).toEqual(["old"]);
    await fixture.client.admin().deleteTopics(["again"]);
    await button(page, "Resume").waitFor();
    await create("again", []);
    await send("again", [{ key: "new", value: "" }]);
    await button(page, "Resume").click();
    await page.getByText("The topic was deleted and created again.").waitFor();
    await expect.poll(() => column(page, 4)).toEqual(["new"]);
  });
});

// The stalled broker stays the leader of its partition, so only the tail can pass over it.
const patient = { ...settings, "broker.session.timeout.ms": "300000" };

describeConsole("a live tail in a cluster", { brokers: 3, settings: patient }, (fixture) => {
  test("continues without a partition whose leader does not respond", async () => {
    const { send } = helpersOf(fixture);
    await fixture.client
      .admin()
      .createTopics([
        { name: "split", assignments: [1, 2].map((id) => ({ partition: id - 1, replicas: [id] })) },
      ]);
    await send("split", [{ key: "first", value: "", partition: 1 }]);
    const page = await fixture.open("/ui/topics/split?live=1");
    await expect.poll(() => column(page, 4)).toEqual(["first"]);
    // A producer that has sent before needs nothing from the stalled broker.
    await using producer = fixture.client.producer();
    await producer.send("split", { key: "early", value: "", partition: 0 });
    const node = fixture.cluster.node(2);
    node.signal("SIGSTOP");
    onTestFinished(() => node.signal("SIGCONT"));
    await producer.send("split", { key: "second", value: "", partition: 0 });
    await page
      .getByText("The records of 1 partition are missing (1). Broker 2 does not respond.")
      .waitFor();
    await expect.poll(() => column(page, 4)).toEqual(["second", "early", "first"]);
    await page.getByText("Live", { exact: true }).waitFor();
    node.signal("SIGCONT");
    await send("split", [{ key: "third", value: "", partition: 1 }]);
    await expect.poll(() => column(page, 4)).toEqual(["third", "second", "early", "first"]);
  });
});
