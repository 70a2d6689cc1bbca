import { type Failure, failure, type Millis } from "@sordini/base";
import {
  commandCost,
  commandCostMax,
  commandCostPerCallerMax,
  commandPartitionsCountedMax,
} from "../limits.ts";
import { CallerBudget } from "./caller-budget.ts";
import type { WideWork } from "./wide-work.ts";

/**
 * Bounds what waits for the active controller: commands are kept until they are answered, for as
 * long as they have time, and while no controller can be found that is long.
 */
export class CommandsUnderWay {
  readonly #budget: CallerBudget;
  readonly #wide: WideWork | null;

  /** To a controller, callers are brokers, which have shared out already; it plans in parts. */
  constructor({
    callerMax = commandCostPerCallerMax,
    wide = null,
  }: { readonly callerMax?: number; readonly wide?: WideWork | null } = {}) {
    this.#budget = new CallerBudget({ totalMax: commandCostMax, callerMax });
    this.#wide = wide;
  }

  /**
   * Runs `submit`, with what is left of the time. THROTTLING_QUOTA_EXCEEDED: too much is under way,
   * and nothing was begun.
   */
  async run<T extends object>(
    request: object,
    { caller, timeoutMs }: { readonly caller: string; readonly timeoutMs: Millis },
    submit: (leftMs: Millis) => Promise<T>,
  ): Promise<T | Failure> {
    if (!this.#budget.hasRoom(caller)) {
      const what =
        "too many changes of this connection, or of all together, wait for the active " +
        "controller; try again when some were answered";
      return failure("THROTTLING_QUOTA_EXCEEDED", what);
    }
    const entries = entriesOf(request);
    const cost = commandCost + entries;
    this.#budget.take(caller, cost);
    try {
      if (this.#wide === null) return await submit(timeoutMs);
      const question = { caller, entries, withinMs: timeoutMs };
      return await this.#wide.run(question, (_, waitedMs) => submit(timeoutMs - waitedMs));
    } finally {
      this.#budget.release(caller, cost);
    }
  }
}

/** What a request names: entries of its lists, and the partitions that topics in it shall have. */
function entriesOf(request: object): number {
  let count = 0;
  for (const list of Object.values(request)) {
    if (!Array.isArray(list)) continue;
    count += list.length;
    for (const entry of list as readonly (string | NewPartitions)[]) {
      if (typeof entry === "string") continue;
      const partitions = Math.max(entry.partitions ?? 0, entry.count ?? 0, 0);
      count += Math.min(partitions, commandPartitionsCountedMax);
    }
  }
  return count;
}

/** As CreateTopics and CreatePartitions name them. */
interface NewPartitions {
  readonly partitions?: number;
  readonly count?: number;
}
