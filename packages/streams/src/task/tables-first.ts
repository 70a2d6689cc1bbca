import type { TableLoad } from "../contracts/plan.ts";
import type { TaskOptions } from "../contracts/task.ts";
import type { Input } from "./input.ts";
import type { Job } from "./job.ts";
import type { Feed } from "./stage.ts";

/** A feed that can also process one input ahead of the others. */
export interface LoadingFeed extends Feed {
  /**
   * Runs the next step of an input whatever its event time, or returns null if that must wait.
   * With `hasReadEnough`, it only processes the records that it has stored, up to the sort time
   * `untilMs`, and then returns "loaded".
   */
  load(input: Input, hasReadEnough: boolean, untilMs: number): Job | "loaded" | null;
  /** Returns a sort time that no stored record of an input exceeds, or -1 if it has none. */
  storedUntilMs?(input: Input): number;
}

export interface TablesFirstOptions
  extends Pick<TaskOptions, "subtopology" | "readEnds" | "rereadEnds"> {
  readonly inputOf: (topic: string) => Input;
  readonly signal: AbortSignal;
  readonly onReady: () => void;
  readonly onError: (error: unknown) => void;
}

interface Gate {
  readonly load: TableLoad;
  readonly tables: readonly Input[];
  /** The tables have, or are loading, all that was written before the records below `limit`. */
  readonly streams: readonly { readonly input: Input; limit: number }[];
  state: "new" | "requesting" | "loading" | "open";
  /** The offsets up to which the tables are loaded, by topic. */
  ends: Map<string, number>;
  /**
   * If a key's updates come from several partitions, the newer one can arrive first. Such a table
   * takes two rounds. The first only stores its updates. The second awaits all that were written
   * before those, and processes them up to this sort time, which is -1 in the first round.
   */
  untilMs: number;
  isRereading: boolean;
  /** How far the tables had been read when the current round began. */
  roundStart: ReturnType<typeof progressOf>;
  /** A round can be repeated only if it has read fewer offsets than this. */
  backlogMax: number;
}

/**
 * Holds a record back until the tables of its "latest" joins have every update that was written
 * before it (I135). Being at a table's end does not show that: the customer may have been written
 * after the table's last fetch, and the order may have come from a faster broker. So the task
 * requests the table's end offset after it has received the order, and reads up to that offset.
 */
export class TablesFirstFeed implements Feed {
  readonly #feed: LoadingFeed;
  readonly #options: TablesFirstOptions;
  readonly #gates: readonly Gate[];

  constructor(feed: LoadingFeed, options: TablesFirstOptions) {
    const { subtopology, inputOf } = options;
    const loads = subtopology.tableLoads ?? [];
    this.#feed = feed;
    this.#options = options;
    this.#gates = loads.map((load) => ({
      load,
      tables: load.table.map(inputOf),
      streams: load.stream.map((topic) => ({ input: inputOf(topic), limit: 0 })),
      state: "new",
      ends: new Map(),
      untilMs: -1,
      isRereading: false,
      roundStart: { offsets: 0, records: 0 },
      backlogMax: 0,
    }));
    const { time } = subtopology;
    for (const topic of loads.flatMap(({ table }) => table)) {
      inputOf(topic).isReadInTimeOrder =
        time !== undefined &&
        (time.groups.has(topic) ||
          time.repartitions.has(topic) ||
          time.joins.some(({ table }) => table.includes(topic)));
    }
  }

  get isLoading(): boolean {
    return this.#gates.some(({ state }) => state !== "open");
  }

  runNext(): Job | null {
    for (const gate of this.#gates) {
      while (gate.state !== "open" || gate.streams.some(isAtLimit)) {
        if (gate.state === "new" || gate.state === "open") this.#beginLoad(gate);
        const job = gate.state === "loading" ? this.#load(gate) : null;
        if (job !== "loaded") return job;
        this.#endRound(gate);
      }
    }
    return this.#feed.runNext();
  }

  #beginLoad(gate: Gate): void {
    for (const stream of gate.streams) stream.limit = stream.input.receivedOffset;
    gate.untilMs = -1;
    const hasBacklog = gate.state === "new" || gate.tables.some(({ isAtEnd }) => !isAtEnd);
    gate.backlogMax = hasBacklog ? Infinity : 0;
    // With the end offsets of the streams that lag, one request covers their whole backlog.
    const stream = gate.load.stream.filter((topic) => !this.#options.inputOf(topic).isAtEnd);
    this.#requestEnds(gate, stream);
  }

  #endRound(gate: Gate): void {
    gate.state = "open";
    if (gate.untilMs >= 0 || this.#repeatRound(gate)) return;
    gate.untilMs = Math.max(...gate.tables.map((each) => this.#feed.storedUntilMs?.(each) ?? -1));
    if (gate.untilMs >= 0) this.#requestEnds(gate, []);
  }

  /**
   * Also loads what was written while a backlog was loaded. Suppose that a load ends at offset 100,
   * and the row at 90 is updated at 120. Compaction can remove 90 before the task gets there. Each
   * round must be shorter than the last, so that a busy table cannot hold the streams back forever.
   */
  #repeatRound(gate: Gate): boolean {
    const { offsets, records } = progressOf(gate.tables);
    const backlog = offsets - gate.roundStart.offsets;
    const hasGaps = backlog > records - gate.roundStart.records;
    if (!hasGaps || backlog >= gate.backlogMax) return false;
    if (gate.tables.every((input) => input.source.needsOrder || isDrained(input))) return false;
    gate.backlogMax = backlog;
    this.#requestEnds(gate, []);
    return true;
  }

  #requestEnds(gate: Gate, stream: readonly string[]): void {
    const { readEnds, signal, onReady, onError } = this.#options;
    gate.roundStart = progressOf(gate.tables);
    gate.state = readEnds === undefined ? "loading" : "requesting";
    readEnds?.({ ...gate.load, stream }, signal).then((ends) => {
      for (const each of gate.streams) {
        each.limit = Math.max(each.limit, ends.get(each.input.source.topicName) ?? 0);
      }
      gate.ends = new Map(ends);
      gate.state = "loading";
      onReady();
    }, onError);
  }

  /** Lowers the end offsets of the current round, if a table has been truncated meanwhile. */
  #rereadEnds(gate: Gate): void {
    const { rereadEnds, signal, onReady, onError } = this.#options;
    const { ends } = gate;
    gate.isRereading = true;
    rereadEnds?.(gate.load.table, signal).then((now) => {
      for (const [topic, end] of ends) ends.set(topic, Math.min(end, now.get(topic) ?? end));
      gate.isRereading = false;
      onReady();
    }, onError);
  }

  #load(gate: Gate): Job | "loaded" | null {
    const { tables, ends } = gate;
    for (const input of tables) {
      // This also moves the input's position past transaction markers.
      const hasReadAll = isDrained(input);
      const end = ends.get(input.source.topicName);
      const hasReadEnough = end === undefined ? hasReadAll : input.position >= end;
      const untilMs = input.source.needsOrder ? gate.untilMs : Infinity;
      const job = this.#feed.load(input, hasReadEnough, untilMs);
      if (job === null && !gate.isRereading) this.#rereadEnds(gate);
      if (job !== "loaded") return job;
    }
    return "loaded";
  }
}

function progressOf(tables: readonly Input[]): { offsets: number; records: number } {
  return {
    offsets: tables.reduce((sum, { position }) => sum + position, 0),
    records: tables.reduce((sum, { takenCount }) => sum + takenCount, 0),
  };
}

function isDrained(input: Input): boolean {
  return input.peek() === null && input.isAtEnd;
}

function isAtLimit({ input, limit }: Gate["streams"][number]): boolean {
  return input.peek() !== null && input.position >= limit;
}
