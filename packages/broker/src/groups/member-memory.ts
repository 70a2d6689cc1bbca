import type { LogSink } from "@sordini/base";

/** What the members of all groups that this broker coordinates take, in estimated bytes. */
export class MemberMemory {
  readonly #log: LogSink;
  readonly #bytesMax: () => number;
  #bytes = 0;
  #hasWarned = false;

  constructor(log: LogSink, bytesMax: () => number) {
    this.#log = log;
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Negative to give back. Warns before anybody is refused: JoinGroup has no room for a reason. */
  add(bytes: number): void {
    this.#bytes += bytes;
    const bytesMax = this.#bytesMax();
    if (this.#bytes < bytesMax / 4) this.#hasWarned = false;
    if (this.#hasWarned || this.#bytes <= bytesMax / 2) return;
    this.#hasWarned = true;
    const fields = { bytes: this.#bytes, bytesMax };
    this.#log.warn("group members take over half of sordini.group.members.max.bytes", fields);
  }
}
