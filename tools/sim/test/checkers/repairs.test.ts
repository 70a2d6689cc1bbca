import { crc32c, EpochHistory, joinBytes } from "@sordini/base";
import { BatchBuilder, stampBatch } from "@sordini/records";
import { logDirectoryName, type PartitionLog } from "@sordini/storage";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { findUnrepaired, type StoredLog } from "../../src/checkers/repairs.ts";

const id = { topicId: "A".repeat(22), partition: 0 };

/** Returns a log with a batch for each letter. An `x` has a flipped bit at `flippedByte`. */
function logOf(letters: string, { leaderEpoch = 0, flippedByte = 30 } = {}): StoredLog {
  const batches = letters.split("").map((letter, baseOffset) => {
    const builder = new BatchBuilder({ bytesMax: 100 });
    builder.append({ key: null, value: "v" }, 0);
    const bytes = builder.build({ crc32c });
    stampBatch(bytes, 0, { baseOffset, leaderEpoch });
    if (letter === "x") bytes[flippedByte]! ^= 1;
    return bytes;
  });
  const path = `/logs/${logDirectoryName(id)}/${"0".repeat(20)}.log`;
  const files = {
    paths: () => [path],
    bytesOf: () => joinBytes(batches),
  } as unknown as MemoryFiles;
  const epochs = EpochHistory.empty.assign({ epoch: leaderEpoch, start: 0 });
  const log = { id, epochs, logStart: 0, logEnd: letters.length, activeSegmentBase: 0 };
  return { nodeId: 1, files, log: log as PartitionLog };
}

const alone = { committedEnd: 5, isr: [1] };
const at = (offset: number) => [expect.stringContaining(`no valid batch for offset ${offset} `)];

test.each([0, 7, 11, 15, 16, 30])("a range without a copy excuses no other (byte %i)", (byte) => {
  const log = logOf(".x.x.", { flippedByte: byte });
  expect(findUnrepaired(log, { ...alone, others: [logOf("...")] })).toEqual(at(1));
  expect(findUnrepaired(log, { ...alone, others: [logOf(".x...")] })).toEqual(at(3));
  expect(findUnrepaired(log, { ...alone, others: [logOf(".")] })).toEqual([]);
});

test("a batch of another epoch is not a copy", () => {
  const others = [logOf("..", { leaderEpoch: 1 })];
  expect(findUnrepaired(logOf(".x"), { ...alone, others })).toEqual([]);
});

test("a committed batch must have a copy while another replica is in sync", () => {
  const copies = { others: [logOf(".x")], isr: [1, 2] };
  expect(findUnrepaired(logOf(".x"), { ...copies, committedEnd: 1 })).toEqual([]);
  expect(findUnrepaired(logOf(".x"), { ...copies, committedEnd: 2 })).toEqual(at(1));
});

test("a sealed segment that ends early between two batches is not repaired yet", () => {
  const stored = logOf("..");
  const short = { ...stored, log: { ...stored.log, logEnd: 4, activeSegmentBase: 4 } };
  expect(findUnrepaired(short, { ...alone, others: [logOf("....")] })).toEqual([
    expect.stringContaining("has no batch for offset 2"),
  ]);
});
