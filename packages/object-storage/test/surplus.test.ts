import { isFailure, sleep } from "@sordini/base";
import { expect, test } from "vitest";
import { startUploading } from "./uploading-cluster.ts";

const dayMs = 86_400_000;
const value = "x".repeat(100_000);

/** Writes four segments to a topic with the default retention. */
async function start(given: Record<string, string>, limits: Parameters<typeof startUploading>[1]) {
  const configs = {
    "message.timestamp.type": "LogAppendTime",
    "segment.ms": "100",
    "max.message.bytes": "200000",
    ...given,
  };
  const s = await startUploading({ configs }, { blockBytes: 100_000, ...limits });
  s.cluster.retentionCheckMs = 1_000;
  await s.restart(1, s.store);
  const wallMs = s.time.wallMs.bind(s.time);
  let jumpedMs = 0;
  s.time.wallMs = () => wallMs() + jumpedMs;
  const write = async (count: number, pauseMs = 1_000) => {
    for (let i = 0; i < count; i++) {
      await s.cluster.at(1).produce(s.ref, [value]);
      await s.time.advance(pauseMs);
    }
  };
  await write(4);
  const pass = (days: number, forMs = 30_000) => {
    jumpedMs += days * dayMs;
    return s.time.advance(forMs);
  };
  const fillDisk = (usedBytes = 19e6) => {
    s.cluster.disks.get(1)!.size = { totalBytes: 20e6, usedBytes: () => usedBytes };
  };
  return { s, write, pass, fillDisk };
}

const tiered = { "remote.storage.enable": "true" };

test.each([7.5, 20])(
  "a tight disk costs a tiered topic only local copies on day %d",
  async (days) => {
    const { s, pass, fillDisk } = await start(tiered, { objectBytes: 1e6 });
    fillDisk();
    await pass(days);
    expect([s.pointer()?.logStart, s.log().logStart]).toEqual([0, 4]);
  },
);

test("a tiered topic's surplus leaves a tight disk once the store has long been down", async () => {
  const { s, write, pass, fillDisk } = await start(tiered, {
    objectBytes: 1e6,
    stuckAfterMs: 100_000,
  });
  s.store.onCall = () => "unavailable";
  await write(2);
  fillDisk();
  await pass(7.5);
  expect(s.log().logStart).toBe(0);
  await pass(1);
  expect(s.log().logStart).toBe(0);
  await s.time.advance(90_000);
  expect(s.log().logStart).toBe(6);
});

test.each([
  { percent: 80, logStart: 0 },
  { percent: 95, logStart: 4 },
])("a disk at $percent% waits for a backup's cut only if it can", async (given) => {
  const limits = { objectBytes: 150_000, uploadDelayMs: 1e12, deletionWaitMs: 25_000 };
  const { s, write, pass, fillDisk } = await start({}, limits);
  await s.upload();
  await pass(8, 3_000);
  s.store.onCall = ({ operation }) => (operation === "put" ? sleep(s.time, 1_000) : undefined);
  await write(8, 0);
  const cut = s.retain();
  fillDisk(given.percent * 200_000);
  await pass(0, 3_000);
  expect(s.log().logStart).toBe(given.logStart);
  expect(isFailure(await s.finish(cut.upload(30_000)))).toBe(given.logStart > 0);
  await pass(0);
  expect(s.log().logStart).toBe(4);
});
