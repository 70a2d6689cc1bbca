import { Prng, randomBelow } from "@sordini/base";
import { expect, test, vi } from "vitest";
import { createJournalFiles, Journal } from "../src/journal/journal.ts";
import { scanJournal } from "../src/journal/journal-scan.ts";
import { pageBytes } from "../src/ports/files.ts";
import { batchAt, directory, logId, memoryFiles } from "./world.ts";

const mebibyte = 1 << 20;
const salt = { high: 1, low: 2 };

test("a journal file grows in a few steps", async () => {
  const files = memoryFiles();
  const ring = { files, directory, fileCount: 2, fileBytes: 2.5 * mebibyte };
  await files.makeDirectory(directory);
  await createJournalFiles(ring);
  const entry = { kind: "log-start", id: logId(0), offset: 7 } as const;
  const sizes = new Set<number>();
  const journal = await Journal.open({ ...ring, salt, lastNumber: 0 });
  for (let group = 0; group < 4000; group++) {
    expect(await journal.write([entry])).toBe(false);
    const [first] = await files.list(directory);
    sizes.add(first?.sizeBytes ?? 0);
  }
  await journal.close();
  expect(sizes.size).toBe(8);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(ring.fileBytes);
});

// The system would read the rest of a partly written page from the disk, unless it is cached.
test("every write covers whole pages, and keeps the earlier groups in its first page", async () => {
  const files = memoryFiles();
  const ring = { files, directory, fileCount: 2, fileBytes: 300_000 };
  await files.makeDirectory(directory);
  await createJournalFiles(ring);
  const bounds: number[] = [];
  const open = files.open.bind(files);
  vi.spyOn(files, "open").mockImplementation(async (path, mode) => {
    const file = await open(path, mode);
    const write = file.write.bind(file);
    vi.spyOn(file, "write").mockImplementation((buffers, position) => {
      bounds.push(position, position + Buffer.concat(buffers).length);
      return write(buffers, position);
    });
    return file;
  });
  const journal = await Journal.open({ ...ring, salt, lastNumber: 0 });
  const rng = new Prng(1);
  const payloads: Uint8Array[] = [];
  let firstGroup = 1;
  for (let number = 1; number <= 400; number++) {
    const bytes = batchAt(number, { valueBytes: randomBelow(rng, number % 3 === 0 ? 9000 : 900) });
    const location = { id: logId(0), segmentBase: 0, position: 0, nextOffset: 1, prefixCrc: 0 };
    payloads.push(bytes);
    if (!(await journal.write([{ kind: "append", ...location, bytes }]))) continue;
    firstGroup = number;
    journal.release(number);
  }
  expect(bounds).toHaveLength(800);
  expect(bounds.filter((bound) => bound % pageBytes !== 0)).toEqual([]);
  const scan = await scanJournal(ring, { salt, firstGroup, durableGroup: 400 });
  expect(scan.corruption).toBeNull();
  expect(firstGroup).toBeGreaterThan(1);
  const found = Buffer.concat(scan.groups.map(({ payload }) => payload ?? new Uint8Array()));
  expect(found.equals(Buffer.concat(payloads.slice(firstGroup - 1)))).toBe(true);
});
