import { Chance } from "@sordini/toolkit/chance";
import { until } from "@sordini/toolkit/until";
import type { ClusterLoad } from "../load/cluster-load.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../runner/workload.ts";

const largeEveryMs = 2000;
/** A follower writes 128 KiB or more past the page cache. The sizes end at any place in a page. */
const largeBytes = { min: 129 << 10, max: 256 << 10 } as const;
const progressMsMax = 30_000;

/** The plain load, in which a record is regularly made large. The runner checks all records. */
export class LogWorkload implements Workload {
  readonly faults = [];
  #load!: ClusterLoad;
  #timer: NodeJS.Timeout | undefined;

  async start({ load, options }: WorkloadContext): Promise<void> {
    const chance = new Chance(options.seed);
    const pad = () => load.padNext(chance.between(largeBytes.min, largeBytes.max));
    this.#load = load;
    this.#timer = setInterval(pad, largeEveryMs);
    await this.untilProgress();
  }

  untilProgress(): Promise<void> {
    const load = this.#load;
    const before = load.acknowledgedLarge;
    load.padNext(largeBytes.min);
    const wait = { what: "a large record is acknowledged", maxMs: progressMsMax };
    return until(wait, () => load.acknowledgedLarge > before);
  }

  async finish(): Promise<void> {
    clearInterval(this.#timer);
  }

  async verdict(): Promise<WorkloadVerdict> {
    const large = this.#load.acknowledgedLarge;
    return { figures: { large }, rows: [["large records", String(large)]], violations: [] };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.finish();
  }
}
