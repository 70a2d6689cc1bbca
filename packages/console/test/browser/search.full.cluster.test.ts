import { readFile } from "node:fs/promises";
import type { OutgoingRecord } from "@sordini/client";
import type { SchemaType } from "@sordini/model/schemas";
import { loadFormat } from "@sordini/schemas";
import { writeFrame } from "@sordini/schemas/wire";
import * as fc from "fast-check";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { awkwardContent } from "../messages/spellings.ts";
import { describeConsole, expectAccessible, screenshot } from "./harness.ts";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last();
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true }).last();
const keys = (page: Page) => page.locator("tbody td:nth-child(4)").allInnerTexts();

/** Applies a search, and waits until the topic has been searched for it. */
async function searchFor(page: Page, text: string): Promise<void> {
  await field(page, "Search keys, values and headers").fill(text);
  await Promise.all([page.waitForResponse("**/messages.page"), page.keyboard.press("Enter")]);
  await page.getByText(/searched (\d+) of \1 offset/).waitFor();
}

/** Submits the export dialog, and returns the lines of the file. */
async function save(page: Page): Promise<string[]> {
  const submit = page.getByRole("dialog").getByRole("button", { name: "Export" });
  const [file] = await Promise.all([page.waitForEvent("download"), submit.click()]);
  return (await readFile(await file.path(), "utf8")).split("\n").slice(0, -1);
}

describeConsole("searching and exporting records", {}, (fixture) => {
  const send = async (topic: string, records: readonly OutgoingRecord[]) => {
    await using producer = fixture.client.producer();
    await producer.sendMany(topic, records);
  };
  const create = async (name: string, records: readonly OutgoingRecord[], partitions = 1) => {
    await fixture.client.admin().createTopics([{ name, partitions }]);
    await send(name, records);
  };
  /** Registers a schema, and returns a function that encodes JSON with it. */
  const register = async (subject: string, schemaType: SchemaType, schema: string) => {
    const { id } = await fixture.client.schemaRegistry().register(subject, { schemaType, schema });
    const codec = (await loadFormat(schemaType)).codec({ schemaType, schema, dependencies: [] });
    return (json: string) => writeFrame(id, codec.fromJson(json));
  };
  const avroRecord = (name: string, type: string) =>
    JSON.stringify({ type: "record", name: "A", fields: [{ name, type }] });

  test("a search finds text however a record spells it", async () => {
    const avro = await register("a", "AVRO", avroRecord("city", "string"));
    const proto = await register("p", "PROTOBUF", 'syntax="proto3"; message P { string city=1; }');
    await create("spelled", [
      { key: "plain", value: '{"city":"Zürich"}' },
      { key: "python", value: String.raw`{"city": "Z\u00fcrich"}` },
      { key: "apple", value: '{"city":"ZU\u0308RICH"}' },
      { key: "avro", value: avro('{"city":"Zürich"}') },
      { key: "proto", value: proto('{"city":"Zürich"}') },
      { key: "header", value: null, headers: { city: "Zürich", trace: Uint8Array.of(0xca, 0xfe) } },
      { key: "go", value: String.raw`{"name":"AT\u0026T"}` },
      { key: "php", value: String.raw`{"url":"https:\/\/a.test"}` },
      { key: "bytes", value: Uint8Array.of(0xde, 0xad, 0xbe, 0xef) },
    ]);
    const page = await fixture.open("/ui/topics/spelled?from=oldest");
    for (const [search, found] of Object.entries({
      Zürich: "plain python apple avro proto header",
      '"city": "zürich"': "plain python apple avro proto",
      "AT&T": "go",
      "https://": "php",
      "de ad be": "bytes",
      "ca fe": "header",
    })) {
      await searchFor(page, search);
      await expect.poll(async () => (await keys(page)).join(" ")).toBe(found);
    }
    await send("spelled", [{ value: writeFrame(999, Uint8Array.of(2)) }]);
    await searchFor(page, "1");
    await page.getByText("only their bytes were read. Schema 999 is not available").waitFor();
  });

  test("text that is copied from the table or the record dialog finds its record", async () => {
    const values = await fc.sample(
      awkwardContent.filter(({ length }) => length > 0),
      { numRuns: 4 },
    );
    await create(
      "copied",
      values.map((value, index) => ({ key: `k${index}`, value })),
    );
    const page = await fixture.open("/ui/topics/copied?from=oldest");
    for (const [index, value] of values.entries()) {
      await searchFor(page, `k${index}`);
      const link = page.getByRole("link", { name: `Offset ${index} of` });
      await link.waitFor();
      const cells = page.locator("tbody tr", { has: link }).locator("td:nth-child(n+5) bdi");
      const texts = await cells.allInnerTexts();
      await link.click();
      texts.push(await page.getByRole("group", { name: "value" }).innerText());
      await button(page, "Close").click();
      for (const text of new Set(texts.map((each) => each.replace(/…$/, "")).filter(Boolean))) {
        await searchFor(page, text);
        const message = `${JSON.stringify(text)} in ${Buffer.from(value).toString("hex")}`;
        await expect.poll(() => keys(page), { message }).toContain(`k${index}`);
      }
    }
  });

  test("a filter computes with whole doubles, and an export repeats its failures", async () => {
    const avro = await register("prices-value", "AVRO", avroRecord("price", "double"));
    const values = ["9", "10", "10.5", "100"].map((price) => `{"price":${price}}`);
    await create(
      "prices",
      [...values, ...values.map(avro), "{}"].map((value) => ({ value })),
    );
    const page = await fixture.open("/ui/topics/prices");
    for (const [filter, count] of [
      ["value.price / 3 > 3.4", 4],
      ["value.price * 1.2 > 11.0", 6],
    ] as const) {
      await field(page, "Filter expression").fill(filter);
      await page.keyboard.press("Enter");
      await page.getByText(`${count} matches, searched 9 of 9`).waitFor();
    }
    await button(page, "Export").click();
    expect(await save(page)).toHaveLength(6);
    await page.getByRole("dialog").getByText("which are left out: No such key: price").waitFor();
    await screenshot(page, "search-incomplete-export");
    await expectAccessible(page);
  });

  test("an export has all matches, whichever page is open", async () => {
    const records = Array.from({ length: 4_000 }, (_, n) => ({ value: n % 2 ? "odd" : "even" }));
    await create("many", records, 3);
    const page = await fixture.open("/ui/topics/many?search=odd");
    await button(page, "Older").click();
    await page.waitForURL(/before=/);
    await button(page, "Newer").click();
    await page.waitForURL(/after=/);
    await button(page, "Export").click();
    expect(new Set(await save(page)).size).toBe(2_000);
    await page.getByText("Exported 2,000 records.").waitFor();
    expect(await page.getByRole("dialog").count()).toBe(0);
  });

  test("CSV has a byte order mark, and no cell that is a formula", async () => {
    const value = JSON.stringify({ "=name": "@SUM(A1)", city: "Zürich", sum: "+1", n: -1 });
    await create("sheet", [{ key: "-2+3", value }, { value: "\t=1" }]);
    const page = await fixture.open("/ui/topics/sheet?dialog=export");
    await page.getByRole("radio", { name: "CSV" }).check();
    expect(await save(page)).toEqual([
      expect.stringMatching(/^\ufeffpartition,offset,timestamp,key,"'=name",city,/),
      expect.stringContaining(`,"'-2+3","'@SUM(A1)","Zürich","'+1",-1,`),
      expect.stringContaining(`,"'\t=1",`),
    ]);
  });

  test("a lookup finds a key from before a new partition and a new schema version", async () => {
    const message = (fields: string) => `syntax="proto3"; message K { int64 id=1; ${fields} }`;
    const first = await register("users-key", "PROTOBUF", message(""));
    await create(
      "users",
      [7, 8].map((id) => ({ key: first(`{"id":${id}}`), value: "old" })),
    );
    await fixture.client.admin().createPartitions([{ name: "users", count: 5 }]);
    const second = await register("users-key", "PROTOBUF", message("string region=2;"));
    await send("users", [{ key: second('{"id":7}'), value: "new", partition: 4 }]);
    const page = await fixture.open("/ui/topics/users?dialog=key");
    await field(page, "Key format").selectOption("schema");
    await page.getByText("users-key, version 2").waitFor();
    await field(page, "Key").fill('{"id":7}');
    await button(page, "Look up").click();
    await page.getByText("2 matches, searched 3 of 3").waitFor();
    await page.getByText("is at offset 0 of partition 4").waitFor();
  });
});
