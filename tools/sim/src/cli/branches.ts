import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { BlockCounts } from "../block-coverage.ts";

const repository = join(import.meta.dirname, "../../../..");

/** Parts of the paths of the files that decide which replica leads and which records are kept. */
const decidingPaths = [
  "replication/src/(?!aborted-|transaction-)",
  "broker/src/(lifecycle|maintenance)/",
  "broker/src/replicas/(quarantine|follower-replica|follower-truncation|delete-records)",
  "metadata/src/(eligibility|log-comparison|replica-removals)",
  "metadata/src/plan/(elections|log-elections|leadership|moves)",
  "controller/src/log-elections",
  "storage/src/(journal|recovery)/",
  "storage/src/log/(log-truncator|log-retention|range-repair|removed-logs)",
];

/** The files whose branches `--branches loss` counts. */
export const decidingFiles = new RegExp(`/packages/(${decidingPaths.join("|")})`);

/** A branch is rare if at most this fraction of the runs reach it. */
const rareFraction = 0.02;

export interface Branch {
  /** The file within the repository and the line, such as `packages/raft/src/step.ts:40`. */
  readonly location: string;
  /** The beginning of the branch's code. */
  readonly code: string;
  /** The number of runs that reached it. */
  readonly runs: number;
}

interface FileCounts {
  readonly source: string;
  /** For each character, the number of runs that executed it. */
  readonly runs: Uint32Array;
  /** The positions at which the branches begin that some run has skipped. */
  readonly starts: Set<number>;
}

/** Adds up the block coverage of many runs. */
export class BranchTally {
  readonly #files = new Map<string, FileCounts>();
  #runs = 0;

  /** True if no run has reported a file. */
  get isEmpty(): boolean {
    return this.#files.size === 0;
  }

  /** Adds one run. Runs list different blocks, so the sum is kept for each character. */
  add(counts: BlockCounts): void {
    this.#runs += 1;
    for (const [url, blocks] of Object.entries(counts)) {
      const { source, runs, starts } = this.#countsOf(url);
      const reached = new Uint8Array(source.length);
      // V8 lists a block before those inside it.
      for (const { startOffset, endOffset, count } of blocks) {
        reached.fill(Math.min(count, 1), startOffset, endOffset);
        // V8 also counts what cannot run, such as the closing brace after an endless loop.
        const codeAt = count > 0 ? -1 : source.slice(startOffset, endOffset).search(/[^\s{};]/);
        if (codeAt >= 0) starts.add(startOffset + codeAt);
      }
      for (let at = 0; at < runs.length; at++) runs[at] = (runs[at] ?? 0) + (reached[at] ?? 0);
    }
  }

  /** Returns the branches that few runs or none have reached, ordered by file and line. */
  rareBranches(): Branch[] {
    return [...this.#files.keys()].toSorted().flatMap((url) => {
      const { source, runs, starts } = this.#countsOf(url);
      const path = relative(repository, fileURLToPath(url));
      return [...starts]
        .filter((at) => (runs[at] ?? 0) <= this.#runs * rareFraction)
        .toSorted((a, b) => a - b)
        .map((at) => ({
          location: `${path}:${source.slice(0, at).split("\n").length}`,
          code: source.slice(at, at + 60).replace(/\n.*/s, ""),
          runs: runs[at] ?? 0,
        }));
    });
  }

  #countsOf(url: string): FileCounts {
    let counts = this.#files.get(url);
    if (counts === undefined) {
      const source = readFileSync(new URL(url), "utf8");
      counts = { source, runs: new Uint32Array(source.length), starts: new Set() };
      this.#files.set(url, counts);
    }
    return counts;
  }
}
