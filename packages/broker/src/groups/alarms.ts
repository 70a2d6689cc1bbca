import type { Clock, Millis } from "@sordini/base";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";

export interface AlarmsOptions {
  readonly clock: Clock;
  readonly wheel: DeadlineWheel;
  readonly wake: (groupId: string) => void;
}

/** When each group of a coordinator wants to be woken. */
export class Alarms {
  readonly #options: AlarmsOptions;
  readonly #alarms = new Map<string, Alarm>();
  /** Groups whose alarm may only be brought forward, until it has rung. */
  readonly #urgent = new Set<string>();

  constructor(options: AlarmsOptions) {
    this.#options = options;
  }

  /** Replaces what was said before, unless that is due: who is called now is not put off. */
  set(groupId: string, atMs: Millis): void {
    const now = this.#options.clock.monotonicMs();
    const before = this.#alarms.get(groupId);
    if (before !== undefined && (before.atMs === atMs || before.atMs <= now)) return;
    if (before !== undefined && before.atMs < atMs && this.#urgent.has(groupId)) return;
    this.#remove(before);
    if (atMs === Number.POSITIVE_INFINITY) return;
    const alarm = new Alarm(groupId, atMs, () => {
      this.#alarms.delete(groupId);
      this.#urgent.delete(groupId);
      this.#options.wake(groupId);
    });
    this.#alarms.set(groupId, alarm);
    this.#options.wheel.add(alarm, Math.max(0, atMs - now));
  }

  /** At the latest, whatever was said before or is said until then. */
  within(groupId: string, delayMs: Millis): void {
    this.#urgent.add(groupId);
    this.set(groupId, this.#options.clock.monotonicMs() + delayMs);
  }

  clear(): void {
    this.#urgent.clear();
    for (const alarm of [...this.#alarms.values()]) this.#remove(alarm);
  }

  #remove(alarm: Alarm | undefined): void {
    if (alarm === undefined) return;
    this.#options.wheel.remove(alarm);
    this.#alarms.delete(alarm.groupId);
  }
}

class Alarm extends Deadline {
  readonly groupId: string;
  readonly atMs: Millis;
  readonly #ring: () => void;

  constructor(groupId: string, atMs: Millis, ring: () => void) {
    super();
    this.groupId = groupId;
    this.atMs = atMs;
    this.#ring = ring;
  }

  override onDue(): void {
    this.#ring();
  }
}
