import type { LogSink } from "@sordini/base";

/** The estimated bytes that the members of all groups on this broker occupy. */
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

  /**
   * Adds bytes, or releases them if negative. It logs a warning well before the limit is reached,
   * because a rejected JoinGroup cannot tell the client why: its response has no error message.
   */
  add(bytes: number): void {
    this.#bytes += bytes;
    const bytesMax = this.#bytesMax();
    if (this.#bytes < bytesMax / 4) this.#hasWarned = false;
    if (this.#hasWarned || this.#bytes <= bytesMax / 2) return;
    this.#hasWarned = true;
    const fields = { bytes: this.#bytes, bytesMax };
    this.#log.warn("Group members use over half of sordini.group.members.max.bytes", fields);
  }
}
