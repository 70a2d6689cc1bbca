import { expect, test } from "vitest";
import { Throttler } from "../src/maintenance/throttler.ts";
import { VirtualTime } from "./virtual-time.ts";

class ThrottledWork {
  readonly time = new VirtualTime();
  bytesPerSecond = 1000;
  readonly throttler = new Throttler({
    clock: this.time,
    timers: this.time,
    bytesPerSecond: () => this.bytesPerSecond,
  });

  /** Returns the result of `take`, and how long it waited. */
  async take(bytes: number): Promise<{ afterMs: number; mayContinue: boolean }> {
    const startMs = this.time.monotonicMs();
    let result: { afterMs: number; mayContinue: boolean } | undefined;
    void this.throttler
      .take(bytes)
      .then(
        (mayContinue) => (result = { afterMs: this.time.monotonicMs() - startMs, mayContinue }),
      );
    await this.time.until(() => result !== undefined, 1_000_000);
    return result as { afterMs: number; mayContinue: boolean };
  }
}

test("a call that exceeds the rate delays the next call", async () => {
  const work = new ThrottledWork();
  expect(await work.take(2000)).toEqual({ afterMs: 0, mayContinue: true });
  expect((await work.take(500)).afterMs).toBeCloseTo(2000, -1);
  expect((await work.take(500)).afterMs).toBeCloseTo(500, -1);
});

test("a new rate also applies to the current wait", async () => {
  const work = new ThrottledWork();
  await work.take(1_000_000);
  void work.time.after(5000, () => (work.bytesPerSecond = 1_000_000));
  expect((await work.take(1)).afterMs).toBeLessThan(8000);
});

test("cancel and stop end a wait immediately", async () => {
  const work = new ThrottledWork();
  await work.take(1_000_000);
  void work.time.after(100, () => work.throttler.cancel());
  const { afterMs, mayContinue } = await work.take(1);
  expect(mayContinue).toBe(false);
  expect(afterMs).toBe(100);
  void work.time.after(100, () => work.throttler.stop());
  expect(await work.take(1)).toMatchObject({ mayContinue: false });
});
