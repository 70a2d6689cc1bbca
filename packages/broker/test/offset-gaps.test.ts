import { crc32c } from "@sordini/base";
import { emptyImage, type PartitionRef } from "@sordini/metadata";
import {
  attributesAtByte,
  crcAtByte,
  lastOffsetDeltaAtByte,
  nextOffsetAt,
  stampBatch,
} from "@sordini/records";
import type { PartitionLog, ReadRequest, ReadResult } from "@sordini/storage";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { CoordinatorLog } from "../src/coordinator/coordinator-log.ts";
import type { LeaderReplica } from "../src/replicas/leader-replica.ts";
import { batchOf, type TestClient } from "./client.ts";
import { TestCluster } from "./cluster.ts";

/** The number of unused offsets before a batch, and after its only record. */
interface Gaps {
  readonly before: number;
  readonly after: number;
}

/** Appends batches with offset gaps, as a follower of a compacted log does. */
function appendSparse(log: PartitionLog, layout: readonly Gaps[]): void {
  for (const [index, { before, after }] of layout.entries()) {
    const bytes = batchOf([`v${index}`]);
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    view.setInt32(lastOffsetDeltaAtByte, after);
    view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
    const { logEnd: baseOffset, epochs } = log;
    stampBatch(bytes, 0, { baseOffset: baseOffset + before, leaderEpoch: epochs.lastEpoch });
    log.append({ bytes, baseOffset, nextOffset: nextOffsetAt(bytes, 0) });
  }
}

/** Returns the values that a consumer reads from each starting offset. */
async function suffixes(client: TestClient, ref: PartitionRef): Promise<string[][]> {
  const found: string[][] = [];
  for (let offset = 0; ; offset++) {
    const values = await client.read(ref, offset);
    if (values.length === 0) return found;
    found.push(values);
  }
}

test("a log with offset gaps is replicated unchanged and is readable from any offset", async () => {
  const check = async (layout: readonly Gaps[]): Promise<void> => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["first"]);
    await cluster.shutdown(2);
    await cluster.shutdown(1);
    await cluster.change(1, flights, (log) => appendSparse(log, layout));
    await cluster.startBroker(1);
    await cluster.at(1).produce(flights, ["last"]);
    const expected = await suffixes(cluster.at(1), flights);
    expect(expected[0]).toEqual(["first", ...layout.map((_, index) => `v${index}`), "last"]);

    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(flights).isr.includes(2));
    await cluster.shutdown(1);
    expect(cluster.state(flights).leader).toBe(2);
    expect(await suffixes(cluster.at(2), flights)).toEqual(expected);
    expect(await cluster.at(2).produce(flights, ["next"])).toMatchObject({
      baseOffset: expected.length,
    });
  };
  const gaps = fc.record({ before: fc.nat(5), after: fc.nat(5) });
  const layouts = fc.array(gaps, { minLength: 1, maxLength: 6 });
  await fc.assert(fc.property(layouts, check), { numRuns: 15 });
});

test("a coordinator keeps loading while the high watermark is in an offset gap", async () => {
  /** The only batch is at offset 5. */
  const read = async ({ offset, end }: ReadRequest): Promise<ReadResult> => {
    reads.push(`${offset} to ${end}`);
    return { recordSets: [], sizeBytes: 0, nextOffset: end > 5 ? 6 : offset };
  };
  const reads: string[] = [];
  const ticks: (() => void)[] = [];
  const followers = { probes: {} };
  const leader = { localStart: 0, logEnd: 6, highWatermark: 3, read, observe: vi.fn(), followers };
  const onLoaded = vi.fn();
  const log = new CoordinatorLog({
    leader: leader as unknown as LeaderReplica,
    emptyImage: null,
    replay: () => null,
    timers: { after: vi.fn() },
    steps: { enqueue: (_, tick) => void ticks.push(tick) },
    view: { image: emptyImage },
    sync: { barrier: vi.fn() },
    hasControllerSession: vi.fn(),
    onLoaded,
    onUnreadable: vi.fn(),
    onCutOff: vi.fn(),
    onAdopting: vi.fn(),
    onEnded: vi.fn(),
  });
  const commit = (highWatermark: number): void => {
    leader.highWatermark = highWatermark;
    log.onCommitted();
  };
  const runTicks = async (): Promise<void> => {
    for (let i = 0; i < 10; i++) await Promise.resolve().then(() => ticks.shift()?.());
  };
  log.start();
  await runTicks();
  expect(reads).toEqual(["0 to 3"]);
  commit(4);
  commit(6); // This commit arrives during the read.
  expect(onLoaded).not.toHaveBeenCalled();
  await runTicks();
  expect(reads).toEqual(["0 to 3", "0 to 4", "0 to 6"]);
  expect(onLoaded).toHaveBeenCalledOnce();
});
