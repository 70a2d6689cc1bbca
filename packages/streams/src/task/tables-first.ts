import type { TableLoad } from "../contracts/plan.ts";
import type { TaskOptions } from "../contracts/task.ts";
import type { Input } from "./input.ts";
import type { Job } from "./job.ts";
import type { Feed } from "./stage.ts";

/** A feed that can also process one input ahead of the others. */
export interface LoadingFeed extends Feed {
  /**
   * Runs the next step of an input whatever its event time, or returns null if that must wait.
   * With `hasReadEnough`, it only processes records that it has stored, and then returns "loaded".
   */
  load(input: Input, hasReadEnough: boolean): Job | "loaded" | null;
}

export interface TablesFirstOptions extends Pick<TaskOptions, "subtopology" | "readEnds"> {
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
  ends: ReadonlyMap<string, number>;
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
        if (gate.state === "new" || gate.state === "open") this.#requestEnds(gate);
        const job = gate.state === "loading" ? this.#load(gate) : null;
        if (job !== "loaded") return job;
        gate.state = "open";
      }
    }
    return this.#feed.runNext();
  }

  #requestEnds(gate: Gate): void {
    const { readEnds, signal, onReady, onError } = this.#options;
    for (const stream of gate.streams) stream.limit = stream.input.receivedOffset;
    gate.state = readEnds === undefined ? "loading" : "requesting";
    // With the end offsets of the streams that lag, one request covers their whole backlog.
    const stream = gate.load.stream.filter((topic) => !this.#options.inputOf(topic).isAtEnd);
    readEnds?.({ ...gate.load, stream }, signal).then((ends) => {
      for (const each of gate.streams) {
        each.limit = Math.max(each.limit, ends.get(each.input.source.topicName) ?? 0);
      }
      gate.ends = ends;
      gate.state = "loading";
      onReady();
    }, onError);
  }

  #load({ tables, ends }: Gate): Job | "loaded" | null {
    for (const input of tables) {
      // This also moves the input's position past transaction markers.
      const isDrained = input.peek() === null && input.isAtEnd;
      const end = ends.get(input.source.topicName);
      const job = this.#feed.load(input, end === undefined ? isDrained : input.position >= end);
      if (job !== "loaded") return job;
    }
    return "loaded";
  }
}

function isAtLimit({ input, limit }: Gate["streams"][number]): boolean {
  return input.peek() !== null && input.position >= limit;
}
