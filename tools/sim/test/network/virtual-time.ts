import type { Clock, Millis, Timer, Timers } from "@sordini/base";
import { SimProcess } from "../../src/world/sim-process.ts";
import { World } from "../../src/world/world.ts";

/** The clock and timers of one simulated process. Time only advances when a test asks for it. */
export class VirtualTime implements Clock, Timers {
  readonly #world = new World({ seed: 1 });
  readonly #process = new SimProcess({
    nodeId: 1,
    world: this.#world,
    onRan: () => undefined,
    onThrown: (_, error) => this.#world.fail(error),
  });

  get process(): SimProcess {
    return this.#process;
  }

  monotonicMs(): Millis {
    return this.#process.monotonicMs();
  }

  wallMs(): Millis {
    return this.#process.wallMs();
  }

  after(delayMs: Millis, callback: () => void): Timer {
    return this.#process.after(delayMs, callback);
  }

  soon(callback: () => void): void {
    this.#process.soon(callback);
  }

  /** Advances time until the promise settles. Fails after `msMax` of virtual time. */
  async wait<T>(promise: Promise<T>, msMax: Millis = 60_000): Promise<T> {
    let isSettled = false;
    const settled = (): void => void (isSettled = true);
    promise.then(settled, settled);
    await this.until(() => isSettled, msMax);
    return promise;
  }

  /** Advances time until the condition holds. Fails after `msMax` of virtual time. */
  async until(condition: () => boolean, msMax: Millis = 60_000): Promise<void> {
    // This lets the test's pending microtasks run before any time passes.
    this.#world.after(0, "a test waits", () => undefined);
    if (await this.#world.run(this.#world.nowMs + msMax, condition)) return;
    throw new Error(`the condition did not hold within ${msMax} ms: ${condition.toString()}`);
  }

  /** Advances time by `ms`. */
  async advance(ms: Millis): Promise<void> {
    await this.#world.run(this.#world.nowMs + ms);
  }
}
