import type { Offset } from "@sordini/base";

/**
 * A pin is a reader's request to keep a leader's log as it is, for example while a backup uploads
 * it. The reader bounds how long the pin lasts.
 */
export interface LogPin {
  /** The cleaner reads nothing from this offset on, so no later record replaces an earlier one. */
  readonly cleanableEnd: Offset;
  /** Called when a deletion waits for the pin. Resolves when the pin has been removed. */
  awaitRemoval(): Promise<unknown>;
}

/** Makes the cleaner, retention and DeleteRecords wait for readers of one instant of a log. */
export class LogPins {
  /** The highest log start that a deletion has announced. A later pin does not stop it. */
  announcedStart: Offset = 0;
  #pins: readonly LogPin[] = [];

  get cleanableEnd(): Offset {
    return Math.min(...this.#pins.map(({ cleanableEnd }) => cleanableEnd));
  }

  add(pin: LogPin): void {
    this.#pins = [...this.#pins, pin];
  }

  remove(pin: LogPin): void {
    this.#pins = this.#pins.filter((each) => each !== pin);
  }

  /**
   * Announces that the log start will rise to `start`. Returns what the deletion should wait for,
   * or null. It waits only for the present pins, so that overlapping ones cannot starve it. A
   * deletion that frees a full disk does not wait, so readers must still check the log start.
   */
  announceDeletion(start: Offset): Promise<unknown> | null {
    this.announcedStart = Math.max(this.announcedStart, start);
    if (this.#pins.length === 0) return null;
    return Promise.all(this.#pins.map((pin) => pin.awaitRemoval()));
  }
}
