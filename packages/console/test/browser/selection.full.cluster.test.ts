import { readFile } from "node:fs/promises";
import type { OutgoingRecord } from "@sordini/client";
import { writeFrame } from "@sordini/schemas/wire";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last();
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true }).last();
const keys = (page: Page) => page.locator("tbody td:nth-child(4)").allInnerTexts();
const selection = (page: Page) => page.getByRole("group", { name: "Selection" }).last().innerText();
const keyed = (...names: string[]) => names.map((key) => ({ key, value: key }));

/** Submits the export dialog, and returns the keys in the file. */
async function save(page: Page): Promise<string[]> {
  const submit = page.getByRole("dialog").getByRole("button", { name: "Export" });
  const [file] = await Promise.all([page.waitForEvent("download"), submit.click()]);
  const lines = (await readFile(await file.path(), "utf8")).trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line).key);
}

describeConsole("the selection of the Messages page", {}, (fixture) => {
  const create = async (name: string, records: readonly OutgoingRecord[]) => {
    await fixture.client.admin().createTopics([{ name, partitions: 1 }]);
    await using producer = fixture.client.producer();
    await producer.sendMany(name, records);
  };

  test("the tail and the export name the key of a lookup, which can be removed", async () => {
    await create("keyed", keyed("ann", "bob"));
    const page = await fixture.open("/ui/topics/keyed?key=ann&live=1&dialog=export");
    await expect.poll(() => selection(page)).toContain("Key ann");
    await screenshot(page, "selection-export");
    expect(await save(page)).toEqual(["ann"]);
    await expect.poll(() => keys(page)).toEqual(["ann"]);
    expect(await selection(page)).toContain("Key ann");
    await screenshot(page, "selection-tail");
    await expectAccessible(page);
    await button(page, "Remove: Key ann").click();
    await expect.poll(() => keys(page)).toEqual(["bob", "ann"]);
  });

  test("a start time leaves out earlier records, wherever they are in the log", async () => {
    const now = Date.now();
    const times = [-9, 1, -8, 2].map((n) => ({ key: `${n}`, value: "", timestampMs: now + n }));
    await create("timed", times);
    const page = await fixture.open(`/ui/topics/timed?time=${now}`);
    await expect.poll(() => keys(page)).toEqual(["1", "2"]);
    await button(page, "Export").click();
    expect(await save(page)).toEqual(["1", "2"]);
    await button(page, "Live tail").click();
    await expect.poll(() => keys(page)).toEqual(["2", "1"]);
    await button(page, "Stop live tail").click();
    await button(page, "Before the start").click();
    await expect.poll(() => keys(page)).toEqual(["-9"]);
    expect(await selection(page)).toContain("All committed records");
  });

  test("an export applies what is typed, unless that is invalid", async () => {
    await create("typed", keyed("ann", "bob"));
    const page = await fixture.open("/ui/topics/typed");
    await field(page, "Filter expression").fill('key == "bob"');
    await page.getByText("not applied yet").waitFor();
    await field(page, "Partitions").fill("x");
    await button(page, "Export").click();
    expect(await page.getByRole("dialog").count()).toBe(0);
    await field(page, "Partitions").fill("");
    await button(page, "Export").click();
    expect(await save(page)).toEqual(["bob"]);
  });

  test("malformed input gets a message and selects nothing, in the URL too", async () => {
    await create("strict", keyed("ann", "bob"));
    const page = await fixture.open("/ui/topics/strict?offset=1");
    await field(page, "Offset").fill("1e3");
    await page.keyboard.press("Enter");
    await page.getByText("Use a whole number").waitFor();
    await expect.poll(() => keys(page)).toEqual(["bob"]);
    for (const query of ["offset=1e3", "time=noon", "partition=x", "from=end", "keyAs=int"]) {
      await page.goto(new URL(`?${query}&key=ann&dialog=export`, page.url()).href);
      await page.getByText(`The link has ${query}`).waitFor();
      expect(await page.locator("table, dialog").count()).toBe(0);
    }
    await screenshot(page, "selection-invalid");
  });

  test("a search at its time limit, and a tail that stops looking back, say so", async () => {
    await create("long", keyed(...Array.from({ length: 150 }, (_, n) => `k${n}`)));
    const page = await fixture.open("/ui/topics/long?search=k&live=1");
    await page.getByText("The tail stopped looking back, and left 50 older offsets").waitFor();
    await page.route("**/messages.page", async (route) => {
      const events = await (await route.fetch()).text();
      await route.fulfill({ body: events.replace('"status":"full"', '"status":"timeLimit"') });
    });
    await button(page, "Stop live tail").click();
    await page.getByText("The search stopped at its time limit").waitFor();
  });

  test("a copy that the destination's schema does not fit needs a confirmation", async () => {
    const registry = fixture.client.schemaRegistry();
    const schema = 'syntax = "proto3"; message P { string a = 1; }';
    const { id } = await registry.register("proto-value", { schemaType: "PROTOBUF", schema });
    await registry.register("avro-value", { schema: '"string"' });
    await create("avro", []);
    const payloads = ["\x00\x0a\x01a", "\x00\x0a\x09a"];
    await create(
      "proto",
      payloads.map((payload) => ({ value: writeFrame(id, Buffer.from(payload)) })),
    );
    const page = await fixture.open("/ui/topics/proto");
    for (const [query, action, topic] of [
      ["record=0-0&dialog=edit", "Produce", "avro"],
      ["record=0-1&dialog=resend", "Resend", "proto"],
      ["record=0-0&dialog=resend&valueDecoder=hex", "Resend", "avro"],
    ] as const) {
      await page.goto(new URL(`?${query}`, page.url()).href);
      await field(page, "Topic").waitFor();
      if (topic === "avro") await button(page, action).click({ trial: true });
      await field(page, "Topic").fill(topic);
      await page.getByText(`The value does not fit any version of ${topic}-value`).waitFor();
      expect(await button(page, action).isDisabled()).toBe(true);
    }
    await field(page, "Write without the schema").check();
    await button(page, "Resend").click();
    await page.getByText("Stored at offset 0 of avro-0").waitFor();
  });

  test("a 64-bit key is not taken for a schema id", async () => {
    const key = Buffer.alloc(8);
    key.writeBigInt64BE(20_000_001n);
    await create("numbered", [{ key, value: "a" }]);
    const page = await fixture.open("/ui/topics/numbered");
    await expect.poll(() => keys(page)).toEqual(["Integer20000001"]);
    await button(page, "Produce").click();
    await field(page, "Key").fill("7");
    await button(page, "Produce").click();
    await page.getByText("Stored at offset 1").waitFor();
  });

  test("a long key is whole, and an edit is indented without changing the value", async () => {
    const key = "customer-0b9f6c1e-52a7-4a0e-9d53-7f1c2e8a4b6d";
    const value = '{"id": 9007199254740993, "price": 1.50, "note": "a  b"}';
    await create("roomy", [{ key, value }]);
    const page = await fixture.open("/ui/topics/roomy");
    await expect.poll(() => keys(page)).toEqual([key]);
    const cut =
      '(td => td.scrollWidth - td.clientWidth)(document.querySelector("td:nth-child(4)"))';
    await expect.poll(() => page.evaluate(cut)).toBe(0);
    await screenshot(page, "selection-key");
    const shown = '{\n  "id": 9007199254740993,\n  "price": 1.50,\n  "note": "a  b"\n}';
    for (const [index, text] of [shown, shown.replace("1.50", "2.50")].entries()) {
      await page.goto(new URL("?record=0-0&dialog=edit", page.url()).href);
      expect(await field(page, "Value").inputValue()).toBe(shown);
      await field(page, "Value").fill(text);
      await button(page, "Produce").click();
      await page.getByText(`Stored at offset ${index + 1}`).waitFor();
    }
    await using consumer = fixture.client.consumer({ from: "earliest", stopAtEnd: true });
    const records = await Array.fromAsync(consumer.subscribe("roomy"));
    expect(records.map((record) => Buffer.from(record.value ?? []).toString())).toEqual([
      value,
      value,
      '{"id":9007199254740993,"price":2.50,"note":"a  b"}',
    ]);
  });
});
