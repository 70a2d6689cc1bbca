import { expect, test } from "vitest";
import { Pace } from "../src/maintenance/throttler.ts";
import { VirtualTime } from "./virtual-time.ts";

class PacedWork {
  readonly time = new VirtualTime();
  bytesPerSecond = 1000;
  readonly pace = new Pace({
    clock: this.time,
    timers: this.time,
    bytesPerSecond: () => this.bytesPerSecond,
  });

  /** How long it takes until `bytes` may be moved, and what the answer is. */
  async take(bytes: number): Promise<{ afterMs: number; mayGoOn: boolean }> {
    const startMs = this.time.monotonicMs();
    let result: { afterMs: number; mayGoOn: boolean } | undefined;
    void this.pace
      .take(bytes)
      .then((mayGoOn) => (result = { afterMs: this.time.monotonicMs() - startMs, mayGoOn }));
    await this.time.until(() => result !== undefined, 1_000_000);
    return result as { afterMs: number; mayGoOn: boolean };
  }
}

test("whoever took more than his share waits before the next", async () => {
  const work = new PacedWork();
  expect(await work.take(2000)).toEqual({ afterMs: 0, mayGoOn: true });
  expect((await work.take(500)).afterMs).toBeCloseTo(2000, -1);
  expect((await work.take(500)).afterMs).toBeCloseTo(500, -1);
});

test("another rate holds at once, also for what is owed", async () => {
  const work = new PacedWork();
  await work.take(1_000_000);
  void work.time.after(5000, () => (work.bytesPerSecond = 1_000_000));
  expect((await work.take(1)).afterMs).toBeLessThan(8000);
});

test("cancel and stop end a wait at once", async () => {
  const work = new PacedWork();
  await work.take(1_000_000);
  void work.time.after(100, () => work.pace.cancel());
  const { afterMs, mayGoOn } = await work.take(1);
  expect(mayGoOn).toBe(false);
  expect(afterMs).toBe(100);
  void work.time.after(100, () => work.pace.stop());
  expect(await work.take(1)).toMatchObject({ mayGoOn: false });
});
