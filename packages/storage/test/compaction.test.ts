import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  type Keyed,
  openUntailed,
  renderLog,
} from "./cleaning-world.ts";
import {
  createLog,
  logId,
  memoryFiles,
  type Opened,
  openOn,
  TestClock,
  tinyLimits,
} from "./world.ts";

const script = new URL("../testdata/compaction.txt", import.meta.url);

/** Runs the lines of a golden script on one log. */
class Script {
  readonly #clock = new TestClock();
  #world: Opened | undefined;
  #log: PartitionLog | undefined;

  async begin(): Promise<void> {
    this.#clock.nowMs = 1000;
    this.#world = await openUntailed(memoryFiles(), this.#clock);
    this.#log = await createLog(this.#world, logId(0), { compaction });
  }

  async run(line: string): Promise<string> {
    const log = this.#log as PartitionLog;
    const [name, ...words] = line.split(" ");
    switch (name) {
      case "segment":
        log.reconfigure({ ...log.config, segmentAgeMsMax: -1 });
        for (const word of words) {
          this.#append(log, word);
          log.reconfigure({ ...log.config, segmentAgeMsMax: 3_600_000 });
        }
        await this.#world?.directory.flush();
        return `ends at ${log.logEnd}`;
      case "wait":
        this.#clock.nowMs += Number(words[0]);
        return `${this.#clock.nowMs}`;
      case "clean": {
        const [end, ...settings] = words;
        const { kept, keys } = Object.fromEntries(settings.map((word) => word.split("=")));
        const options = {
          producers: {
            has: () => true,
            needsBatch: (header: { baseOffset: number }) => header.baseOffset === Number(kept),
          },
          ...(keys === undefined ? {} : { mapBytesMax: 20 * Math.ceil(Number(keys) / 0.75) }),
        };
        const report = await log.clean(cleaningUpTo(Number(end), options));
        if (report === null) return "nothing to do";
        return `clean up to ${report.end}\n${await renderLog(log)}`;
      }
      default:
        throw new Error(`no command ${name}`);
    }
  }

  /** Appends a batch written as `id/sequence:key=value,key=value`, where a dash means null. */
  #append(log: PartitionLog, word: string): void {
    const [, id, sequence, text = ""] = /^(?:(\d+)\/(\d+):)?(.*)$/.exec(word) ?? [];
    const records = text.split(",").map((record): Keyed => {
      const [key = "", value = ""] = record.split("=");
      return [key === "-" ? null : key, value === "-" ? null : value];
    });
    const timestamp = this.#clock.nowMs;
    if (id === undefined) appendKeyed(log, records, { timestamp });
    else {
      const producer = { id: Number(id), epoch: 0, baseSequence: Number(sequence) };
      appendKeyed(log, records, { timestamp, producer });
    }
  }
}

/** Returns a log whose records all have the same key. */
async function dirtyLog(files: MemoryFiles): Promise<PartitionLog> {
  const world = await openUntailed(files, new TestClock());
  const log = await createLog(world, logId(0), { compaction, segmentBytesMax: 400 });
  for (let i = 0; i < 20; i++) appendKeyed(log, [["a", `${i}`]], { timestamp: i });
  await world.directory.flush();
  return log;
}

test("cleaning on a full disk leaves the log unchanged, and can be retried", async () => {
  const files = memoryFiles();
  const log = await dirtyLog(files);
  const before = await renderLog(log);
  const clean = () => log.clean(cleaningUpTo(log.logEnd));
  files.free = 1 << 20;
  await expect(clean()).rejects.toMatchObject({ code: "ENOSPC" });
  files.free = Number.MAX_SAFE_INTEGER;
  files.onOperation = ({ kind, path }) => {
    if (kind === "write" && path.endsWith(".1.log")) throw new FileError("ENOSPC", path);
  };
  await expect(clean()).rejects.toMatchObject({ code: "ENOSPC" });
  expect(log.online).toBe(true);
  expect(await renderLog(log)).toBe(before);
  expect(files.paths().filter((path) => path.endsWith(".1.log"))).toEqual([]);
  files.onOperation = undefined;
  expect(await clean()).toMatchObject({ keyCount: 1 });
  expect((await renderLog(log)).length).toBeLessThan(before.length);
});

test("compaction matches the golden script", async () => {
  const runner = new Script();
  await runner.begin();
  const rendered: string[] = [];
  let isOutput = false;
  for (const line of readFileSync(script, "utf8").trimEnd().split("\n")) {
    if (line === "") isOutput = false;
    if (isOutput || line === "----") continue;
    rendered.push(line);
    if (line === "" || line.startsWith("#")) continue;
    rendered.push("----", await runner.run(line));
    isOutput = true;
  }
  await expect(`${rendered.join("\n")}\n`).toMatchFileSnapshot(fileURLToPath(script));
});

test.each([
  { what: "is retained forever", deleteRetentionMs: Number.MAX_SAFE_INTEGER, timestamp: 1000 },
  { what: "is extremely old", deleteRetentionMs: 500, timestamp: 1000 - Number.MAX_SAFE_INTEGER },
])(
  "a tombstone that $what is kept without a delete horizon",
  async ({ deleteRetentionMs, timestamp }) => {
    const clock = new TestClock();
    clock.nowMs = 1000;
    const world = await openUntailed(memoryFiles(), clock);
    const config = { compaction: { ...compaction, deleteRetentionMs }, segmentAgeMsMax: -1 };
    const log = await createLog(world, logId(0), config);
    appendKeyed(log, [["a", "1"]], { timestamp: 1000 });
    appendKeyed(log, [["a", null]], { timestamp });
    appendKeyed(log, [["b", "2"]], { timestamp: 1000 });
    await world.directory.flush();
    await log.clean(cleaningUpTo(3));
    expect(await renderLog(log)).toBe("0-0  no records\n1-1  1:a=-\n2-2  2:b=2");
  },
);

test("a deleted key does not reappear from the tail cache", async () => {
  const clock = new TestClock();
  const limits = { ...tinyLimits, tailBytesMax: 1 << 20 };
  const world = await openOn(memoryFiles(), { clock, limits });
  const log = await createLog(world, logId(0), { compaction, segmentAgeMsMax: -1 });
  const passes: readonly (readonly Keyed[])[] = [
    [
      ["user", "secret"],
      ["user", null],
      ["a", "1"],
    ],
    [["a", "2"]],
    [["a", "3"]],
  ];
  for (const records of passes) {
    for (const record of records) appendKeyed(log, [record], { timestamp: clock.nowMs });
    await world.directory.flush();
    await log.clean(cleaningUpTo(log.logEnd));
    expect(await renderLog(log)).not.toContain("secret");
    clock.nowMs += compaction.deleteRetentionMs;
  }
  expect(await renderLog(log)).not.toContain("user");
});

test("a tombstone keeps its retention time if compaction is turned off mid-pass", async () => {
  const clock = new TestClock();
  const world = await openUntailed(memoryFiles(), clock);
  const log = await createLog(world, logId(0), { compaction, segmentAgeMsMax: -1 });
  for (const key of ["a", "b"]) appendKeyed(log, [[key, null]], { timestamp: 0 });
  await world.directory.flush();
  const pace = (): Promise<boolean> => {
    log.reconfigure({ ...log.config, compaction: null });
    return Promise.resolve(true);
  };
  await log.clean(cleaningUpTo(2, { pace }));
  const horizon = clock.nowMs + compaction.deleteRetentionMs;
  expect(await renderLog(log)).toContain(`0:a=-  tombstones until ${horizon}`);
});
