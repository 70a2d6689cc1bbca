import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { OutgoingRecord } from "@sordini/client";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { type ConsoleFixture, describeConsole, expectAccessible, screenshot } from "./harness.ts";

const script = "<script>alert(1)</script><img src=x onerror=alert(2)>";
const settings = {
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
};

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last();
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true }).last();
const column = (page: Page, index: number) => page.locator(`tbody td:nth-child(${index})`);
const keys = (page: Page) => column(page, 4).allInnerTexts();

const flight = (n: number): OutgoingRecord => ({
  key: `flight-${n}`,
  value: `{"id":${9_007_199_254_740_993n + BigInt(n)},"from":"SFO","to":"JFK","delay":${n % 40}}`,
  timestampMs: Date.UTC(2030, 0, 1) - 200_000_000_000 + n * 1_000,
  headers: { source: "tower" },
});
const flights = (count: number) => Array.from({ length: count }, (_, n) => flight(n));

function helpersOf(fixture: ConsoleFixture) {
  const send = async (topic: string, records: readonly OutgoingRecord[]) => {
    await using producer = fixture.client.producer();
    await producer.sendMany(topic, records);
  };
  return {
    send,
    create: async (name: string, records: readonly OutgoingRecord[], partitions = 1) => {
      await fixture.client
        .admin()
        .createTopics([{ name, partitions, config: { "retention.ms": "-1" } }]);
      await send(name, records);
    },
    /** Returns the key, value and headers of each record, with their bytes in Latin-1. */
    read: async (topic: string) => {
      await using consumer = fixture.client.consumer({ from: "earliest", stopAtEnd: true });
      const text = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("latin1");
      const records: (string | null)[][] = [];
      for await (const { key, value, headers } of consumer.subscribe(topic)) {
        const headerTexts = [...headers].map(([name, bytes]) => `${name}=${text(bytes)}`);
        records.push([text(key), text(value), ...headerTexts]);
      }
      return records;
    },
    /** Runs a command that the page has shown. */
    shell: async (command: string, cwd?: string) => {
      const main = join(import.meta.dirname, "../../../cli/src/main.ts");
      const prelude = `set -o pipefail; sordini() { '${process.execPath}' '${main}' "$@"; }`;
      const env = { ...process.env, SORDINI_BOOTSTRAP: fixture.cluster.bootstrap };
      return (await promisify(execFile)("bash", ["-c", `${prelude}; ${command}`], { env, cwd }))
        .stdout;
    },
  };
}

const shownCommand = (page: Page) => page.getByRole("group", { name: "command" }).innerText();

async function look(page: Page, name: string): Promise<void> {
  await screenshot(page, `messages-${name}`);
  await expectAccessible(page);
}

/** Lets the next search deliver one event and no more, so that it cannot finish on any machine. */
async function stallAfterFirstEvent(page: Page): Promise<void> {
  let isFirstRequest = true;
  await page.route("**/messages.page", async (route) => {
    if (!isFirstRequest) return;
    isFirstRequest = false;
    const lines = (await (await route.fetch()).text()).split("\n");
    await route.fulfill({ body: `${lines.find((line) => line.includes('"kind":"item"'))}\n` });
  });
}

describeConsole("the Messages page", { settings }, (fixture) => {
  const { create, send, read, shell } = helpersOf(fixture);

  test("pages, searches, filters and looks up a key, with its state in the URL", async () => {
    await create("flights", flights(120), 3);
    const page = await fixture.open("/ui/topics/flights/messages?limit=25");
    await expect.poll(async () => (await keys(page))[24]).toBe("flight-95");
    await look(page, "list");
    await button(page, "Older").click();
    await page.reload();
    await expect.poll(async () => (await keys(page))[0]).toBe("flight-94");
    await button(page, "Newer").click();
    await expect.poll(async () => (await keys(page))[0]).toBe("flight-119");

    await field(page, "Start at").selectOption("oldest");
    await field(page, "Search keys, values and headers").fill('"DELAY":39');
    await button(page, "Apply").click();
    await expect.poll(() => keys(page)).toEqual(["flight-39", "flight-79", "flight-119"]);
    await field(page, "Filter expression").fill("value.id == 9007199254741072");
    await page.keyboard.press("Enter");
    await page.getByText("1 match, searched 120 of 120 offsets").waitFor();
    await field(page, "Filter expression").fill("value.id ==");
    await page.keyboard.press("Enter");
    await page.getByText("The filter is invalid").waitFor();

    await send("flights", [{ key: "flight-7", value: null }]);
    await button(page, "Look up key").click();
    await field(page, "Key").fill("flight-7");
    await button(page, "Look up").click();
    await page.getByText("The key's latest record, a tombstone, is at offset").waitFor();
    await expect.poll(() => keys(page)).toEqual(["flight-7", "flight-7"]);
    await look(page, "lookup");
  });

  test("a search can be stopped and continued", async () => {
    const straw = { value: "x".repeat(10_000) };
    await create(
      "haystack",
      flights(300).map((record) => ({ ...record, ...straw })),
    );
    const page = await fixture.open("/ui/topics/haystack?limit=25");
    await expect.poll(() => keys(page)).toHaveLength(25);
    await stallAfterFirstEvent(page);
    await field(page, "Filter expression").fill("offset % 100 == 99");
    await page.keyboard.press("Enter");
    await page.getByText(/searched [1-9]\d* of 300 offsets/).waitFor();
    await button(page, "Stop").click();
    await page.unrouteAll();
    await button(page, "Continue").click();
    await page.getByText("3 matches, searched 300 of 300 offsets").waitFor();
    expect(await keys(page)).toEqual(["flight-299", "flight-199", "flight-99"]);
  });

  test("S42: shows hostile and unusual records truthfully, and resends their bytes", async () => {
    const headers = [
      [script, script],
      ["twice", Uint8Array.of(0xff)],
      ["twice", null],
    ] as const;
    await create("hostile", [
      {
        key: script,
        value: `{"html":"${script}","id":18446744073709551615,"list":[1.50,{}]}`,
        headers,
      },
      { key: "abc\u202efed\u0007 and more", value: Uint8Array.of(0x61, 0xff) },
      { key: "", value: null },
      { key: Uint8Array.of(0, 0, 0, 42), value: `${"x".repeat(100_000)}END` },
    ]);
    const page = await fixture.open("/ui/topics/hostile?from=oldest");
    await expect
      .poll(() => keys(page))
      .toEqual([script, "abcU+202EfedU+0007 and more", "empty", "Integer42"]);
    expect((await column(page, 5).allInnerTexts()).slice(1, 3)).toEqual(["Hex61 ff", "tombstone"]);
    await look(page, "hostile");
    await field(page, "Value decoder").selectOption("text");
    await page.getByText(String.raw`a\xFF`).waitFor();

    await page.getByRole("link", { name: "Offset 3 of" }).click();
    await button(page, "Load everything").click();
    await page.getByText(/xEND$/).waitFor();

    await page.goto(new URL("?record=0-0", page.url()).href);
    await page.getByText('"id": 18446744073709551615').waitFor();
    expect(await page.getByRole("dialog").locator("script, img").count()).toBe(0);
    await look(page, "record");
    await button(page, "Resend").click();
    await shell(await shownCommand(page));
    await button(page, "Resend").click();
    await page.getByText("Stored at offset 5 of hostile-0").waitFor();
    const records = await read("hostile");
    expect(records.slice(4)).toEqual([records[0], records[0]]);
  });

  test("produces by a schema, edits a copy and sends a tombstone", async () => {
    await create("orders", []);
    const schema = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}';
    await fixture.client.schemaRegistry().register("orders-value", { schema });
    const page = await fixture.open("/ui/topics/orders");
    await button(page, "Produce a record").click();
    await field(page, "Key").fill("it's $HOME");
    await button(page, "Change value schema").click();
    await field(page, "Value schema").selectOption({ label: "orders-value, version 1" });
    await field(page, "Value").fill('{"id":"one"}');
    await page.getByText("The value is invalid").waitFor();
    await field(page, "Value").fill('{"id":9007199254740993}');
    await button(page, "Add header").click();
    await field(page, "Header 1 name").fill("trace");
    await expect.poll(() => shownCommand(page)).toContain("trace");
    await look(page, "produce");
    await shell(await shownCommand(page));
    await button(page, "Produce").click();
    const decoded = "9007199254740993";
    await expect.poll(() => column(page, 5).allInnerTexts()).toEqual([decoded, decoded]);

    await page.getByRole("link", { name: "Offset 0 of" }).click();
    await button(page, "Edit and resend").click();
    await field(page, "Header 1 value").fill("2");
    await page.getByRole("dialog").getByRole("button", { name: "Produce" }).click();
    await page.getByText("Stored at offset 2").waitFor();
    await button(page, "Produce").click();
    await field(page, "Value format").selectOption("none");
    await button(page, "Produce").click();
    await page.getByText("Stored at offset 3").waitFor();
    const [first = [], ...rest] = await read("orders");
    expect(rest).toEqual([first, first.with(2, "trace=2"), [null, null]]);
  });

  test("exports JSON lines that the CLI reads back, and CSV without formulas", async () => {
    await create("exported", [{ key: "=1+1", value: Uint8Array.of(0xff) }, flight(1)]);
    const page = await fixture.open("/ui/topics/exported?dialog=export");
    const save = async () => {
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        button(page, "Export").click(),
      ]);
      const path = join(dirname(await file.path()), file.suggestedFilename());
      await file.saveAs(path);
      return path;
    };
    const command = await shownCommand(page);
    await look(page, "export");
    await shell(command, dirname(await save()));
    const records = await read("exported");
    expect(records.slice(2)).toEqual(records.slice(0, 2));

    await button(page, "Export").click();
    await page.getByRole("radio", { name: "CSV" }).check();
    expect(await readFile(await save(), "utf8")).toMatch(
      /^\ufeffpartition,.*\n0,0,.*,"'=1\+1",+"\\xff"/,
    );
  });

  test("exports from the first page on, and says when it reaches its limit", async () => {
    await create(
      "paged",
      Array.from({ length: 80 }, (_, index) => flight(index)),
    );
    const page = await fixture.open("/ui/topics/paged");
    await button(page, "Older").first().click();
    await expect.poll(() => keys(page)).toHaveLength(30);
    await button(page, "Export").click();
    await field(page, "Record limit").fill("70");
    await page.keyboard.press("Enter");
    await page.getByRole("dialog").getByText("Exported 70 records.").waitFor();
    await page.getByText("The record limit was reached, so older records").waitFor();
  });

  test("previews and redrives dead letters once", async () => {
    await create("mail", []);
    const letter = { value: "hello", headers: { "sordini.dead-letter.topic": "mail" } };
    await create("mail-failed", [letter, letter, { value: "no origin" }]);
    const page = await fixture.open("/ui/topics/mail-failed?dialog=redrive&search=origin");
    await page.getByText("Your filter does not apply").waitFor();
    await page.getByText("2 dead letters will go to mail").waitFor();
    expect(await button(page, "Redrive all").isDisabled()).toBe(true);
    await page.getByLabel("Send unmatched letters to all groups").check();
    await page.getByText("2 dead letters will go to mail").waitFor();
    await look(page, "redrive");
    const command = await shownCommand(page);
    await button(page, "Redrive all").click();
    await page.getByText("Sent 2 dead letters").waitFor();
    await send("mail-failed", [letter]);
    expect(await shell(command)).toBe("sent 1 dead letter to mail for all groups\n");
    await expect.poll(() => read("mail")).toHaveLength(3);
  });

  test("a redrive offers to skip only unmatched letters, with a command that runs", async () => {
    await create("post", []);
    await create("post-failed", [
      { value: "hi", headers: { "sordini.dead-letter.topic": "post" } },
    ]);
    const page = await fixture.open("/ui/topics/post-failed?dialog=redrive");
    const skip = page.getByLabel("Skip unmatched letters for good");
    await field(page, "Send to").fill("post-failed");
    await page.getByText("to itself").waitFor();
    expect(await skip.count()).toBe(0);
    await field(page, "Send to").fill("");
    await skip.check();
    await page.getByText("There are no new dead letters to send.").waitFor();
    expect(await shell(await shownCommand(page))).toMatch(/skipped 1/i);
    expect(await read("post")).toEqual([]);
  });

  test("a live tail pauses, resumes, and says when it samples", async () => {
    await create("live", [flight(0)]);
    const page = await fixture.open("/ui/topics/live");
    await button(page, "Live tail").click();
    await page.getByText("Live", { exact: true }).waitFor();
    await send("live", [flight(1)]);
    await expect.poll(() => keys(page)).toEqual(["flight-1", "flight-0"]);
    await button(page, "Pause").click();
    await send("live", [flight(2)]);
    expect(await keys(page)).toHaveLength(2);
    await button(page, "Resume").click();
    await expect.poll(() => keys(page)).toEqual(["flight-2", "flight-1", "flight-0"]);
    // The notice disappears soon after a burst, so the bursts continue until it has been seen.
    const statusAfterBurst = async () => {
      await send("live", flights(2_000));
      return page.locator(".messages-status").innerText();
    };
    await expect.poll(statusAfterBurst).toContain("Sampling: showing 1 in");
    await look(page, "live");
  });

  test("a live tail says that it is behind a stalled node, and then skips ahead", async () => {
    await create("stalled", [flight(0)]);
    const page = await fixture.open("/ui/topics/stalled?live=1");
    await expect.poll(() => keys(page)).toEqual(["flight-0"]);
    const node = fixture.cluster.node(1);
    node.signal("SIGSTOP");
    await page
      .getByText("Behind: will skip to the newest records")
      .waitFor()
      .finally(() => node.signal("SIGCONT"));
    await send("stalled", flights(5_000));
    await expect.poll(async () => (await keys(page))[0]).toBe("flight-4999");
    await page.getByText("records skipped so far").waitFor();
    await page.getByText("Live", { exact: true }).waitFor();
  });
});

describeConsole("the Messages page of a restricted user", { secure: true }, (fixture) => {
  test("shows no record without Read", async () => {
    await helpersOf(fixture).create("secret", [flight(0)]);
    const user = await fixture.cluster.security.createUser("viewer");
    const resource = { resourceType: "topic", resourceName: "secret" } as const;
    await fixture.client
      .admin()
      .createAcls([{ ...resource, principal: "User:viewer", operation: "describe" }]);
    for (const query of ["", "?live=1"]) {
      const page = await fixture.open(`/ui/topics/secret${query}`, { user });
      await page.getByText("You lack permission").waitFor();
      expect(await page.content()).not.toContain("flight-0");
      await screenshot(page, query === "" ? "messages-denied" : "messages-live-denied");
    }
  });
});
