import type { Timer, Timers } from "@sordini/base";
import type { LogDirectory } from "@sordini/storage";
import { roomCheckMsMax } from "../limits.ts";

/**
 * Waits until log directories that ran out of space or descriptors could go on. They are not
 * opened again in place: what their leaders counted on may be lost, so everything that this process
 * believes of its replicas, its broker epoch too, must go with them (docs/adr/0018).
 */
export class FreeSpaceMonitor {
  readonly #exhausted: () => readonly LogDirectory[];
  readonly #timers: Timers;
  readonly #onRoom: () => void;
  #timer: Timer | undefined;
  #stopped = false;

  constructor(options: {
    readonly exhausted: () => readonly LogDirectory[];
    readonly timers: Timers;
    /** All of them have room again; called once. */
    readonly onRoom: () => void;
  }) {
    this.#exhausted = options.exhausted;
    this.#timers = options.timers;
    this.#onRoom = options.onRoom;
  }

  start(): void {
    if (this.#stopped || this.#timer !== undefined) return;
    this.#timer = this.#timers.after(roomCheckMsMax, () => {
      void this.#check();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const answers = await Promise.all(
      this.#exhausted().map((directory) => directory.hasFreeSpace()),
    );
    this.#timer = undefined;
    if (this.#stopped || answers.length === 0) return; // failed for good meanwhile
    if (!answers.every(Boolean)) {
      this.start();
      return;
    }
    this.stop();
    this.#onRoom();
  }
}
