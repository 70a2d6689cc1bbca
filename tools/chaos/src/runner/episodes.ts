import { setTimeout as sleep } from "node:timers/promises";
import { Chance } from "@sordini/toolkit/chance";
import type { ClusterView } from "../cluster/cluster-view.ts";
import { FaultMissed, type PreparedFault } from "../faults/fault.ts";
import type { ClusterLoad } from "../load/cluster-load.ts";
import type { HistoryFile } from "../load/history-file.ts";
import type { Recovery } from "../load/recovery.ts";
import type { RunClock } from "../support/run-clock.ts";
import type { Environment } from "./environment.ts";
import type { Episode, PlannedFault } from "./schedule.ts";

export interface EpisodeParts {
  readonly environment: Environment;
  readonly clusterView: ClusterView;
  readonly load: ClusterLoad;
  readonly history: HistoryFile;
  readonly clock: RunClock;
}

/** A fault that was injected and healed. */
export interface FaultSpan {
  readonly kind: string;
  readonly text: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** The evidence that the fault took effect. */
  readonly proof: string;
  /** False if the fault had no effect. `proof` then gives the reason. */
  readonly happened: boolean;
  /** The time from the fault to the next acknowledged record on the slowest affected partition. */
  readonly recoveryMs: number;
}

export interface EpisodeOutcome {
  /** The kinds that overlapped: "kill", "kill + partition". */
  readonly label: string;
  readonly faults: readonly FaultSpan[];
  /** The time from healing the last fault until every partition has acknowledged a record. */
  readonly afterHealMs: number;
  /** The time from healing the last fault until all ISRs are full. */
  readonly rejoinMs: number;
  /** The time from healing the last fault until the workload has shown new progress. */
  readonly progressMs?: number;
}

/** This is below `replica.lag.time.max.ms`, so that an ISR shrink cannot pass as a recovery. */
const recoveryMsMax = 8_000;
/** A slower recovery fails the run too, but only one beyond this limit ends it early. */
const waitMsMax = 30_000;
const rejoinMsMax = 60_000;

/** Runs episodes: injects the overlapping faults, heals them, and waits for full recovery. */
export class EpisodeRunner {
  readonly #parts: EpisodeParts;

  constructor(parts: EpisodeParts) {
    this.#parts = parts;
  }

  /** Runs one episode. Throws if the cluster does not recover or a node exits unexpectedly. */
  async run(episode: Episode): Promise<EpisodeOutcome> {
    const { environment, load, clusterView, clock } = this.#parts;
    const preparedFaults = await this.#prepareAll(episode);
    const spans = await Promise.allSettled(
      episode.faults.map((fault, index) =>
        this.#runFault(fault, preparedFaults[index] as PreparedFault),
      ),
    );
    const healedMs = clock.now();
    const everywhere = load.recoveryOf(load.partitionNumbers);
    try {
      for (const span of spans) if (span.status === "rejected") throw span.reason;
      const afterHealMs = await this.#recovered(everywhere, "the faults were healed");
      environment.checkAlive();
      await clusterView.untilAllInSync(rejoinMsMax);
      return {
        label: labelOf(episode),
        faults: await Promise.all(
          spans
            .filter((span) => span.status === "fulfilled")
            .map(async ({ value: { recovery, ...span } }) => {
              const recoveryMs = await this.#recovered(recovery, span.text);
              load.stopTracking(recovery);
              return { ...span, recoveryMs };
            }),
        ),
        afterHealMs,
        rejoinMs: clock.now() - healedMs,
      };
    } catch (error) {
      environment.checkAlive(); // A crash is reported in preference to the timeout that it caused.
      throw error;
    } finally {
      load.stopTracking(everywhere);
    }
  }

  async #prepareAll({ faults }: Episode): Promise<PreparedFault[]> {
    const { environment, clusterView: view } = this.#parts;
    const { cluster, network, disks, system } = environment;
    const partitions = await view.partitions();
    const controllerId = await view.activeController();
    let freeNodeIds = cluster.nodes.map(({ nodeId }) => nodeId);
    // Node faults choose their victims first, so that link faults can avoid the stopped nodes.
    const order = faults.toSorted((a, b) => Number(isOnLinks(a)) - Number(isOnLinks(b)));
    const preparedFaults = new Map<PlannedFault, PreparedFault>();
    for (const fault of order) {
      const context = {
        cluster,
        network,
        disks,
        system,
        view,
        partitions,
        controllerId,
        freeNodeIds,
      };
      const prepared = fault.kind.prepare(context, new Chance(fault.seed));
      freeNodeIds = freeNodeIds.filter((nodeId) => !prepared.nodeIds.includes(nodeId));
      preparedFaults.set(fault, prepared);
    }
    return faults.map((fault) => preparedFaults.get(fault) as PreparedFault);
  }

  async #runFault({ kind, afterMs, holdMs }: PlannedFault, prepared: PreparedFault) {
    const { clock, load } = this.#parts;
    await sleep(afterMs);
    await prepared.setUp?.();
    const fromMs = clock.now();
    const recovery = load.recoveryOf(prepared.affected);
    this.#note(prepared.text);
    const injected = await settled(async () => {
      await prepared.inject();
      if (prepared.awaitsFailover) await this.#recovered(recovery, prepared.text);
    });
    if (injected.error === null) await sleep(holdMs);
    const healed = await settled(() => prepared.heal());
    const toMs = clock.now();
    const error = injected.error ?? healed.error;
    this.#note(`end of: ${prepared.text}: ${error?.message ?? healed.value}`);
    if (error !== null && !(error instanceof FaultMissed)) throw error;
    return {
      kind: kind.name,
      text: prepared.text,
      fromMs,
      toMs,
      recovery,
      happened: error === null,
      proof: error?.message ?? healed.value ?? "",
    };
  }

  async #recovered(recovery: Recovery, after: string): Promise<number> {
    const ms = await recovery.within(waitMsMax);
    if (ms !== null) return ms;
    const { lastFailure } = this.#parts.load;
    throw new Error(
      `Partitions ${recovery.waiting.join(",")} accepted no writes within ${waitMsMax} ms ` +
        `after: ${after}${lastFailure === "" ? "" : ` (${lastFailure})`}`,
    );
  }

  #note(what: string): void {
    this.#parts.history.write({ kind: "fault", atMs: this.#parts.clock.now(), what });
  }
}

/** Returns one message for each fault without an effect, and one for a slow recovery. */
export function violationsOfEpisode({ label, faults, afterHealMs }: EpisodeOutcome): string[] {
  const violations = faults
    .filter(({ happened }) => !happened)
    .map(({ text, proof }) => `a fault had no effect: ${text}: ${proof}`);
  if (afterHealMs > recoveryMsMax) {
    violations.push(`writes resumed only ${Math.round(afterHealMs)} ms after ${label} was healed`);
  }
  return violations;
}

/** Formats an episode for the log of a run. */
export function describeEpisode(count: number, episode: EpisodeOutcome): string {
  const ms = (value: number): string => `${Math.round(value)} ms`;
  const healed = `writable after ${ms(episode.afterHealMs)}, in sync after ${ms(episode.rejoinMs)}`;
  const lines = episode.faults.map(({ text, fromMs, toMs, recoveryMs, proof }) => {
    const resumed = `writes resumed after ${ms(recoveryMs)}`;
    return `        ${text} for ${ms(toMs - fromMs)}: ${resumed} (${proof})`;
  });
  return [`${String(count).padStart(4)}. healed: ${healed}`, ...lines].join("\n");
}

function labelOf({ faults }: Episode): string {
  return faults
    .map(({ kind }) => kind.name)
    .toSorted()
    .join(" + ");
}

function isOnLinks({ kind }: PlannedFault): boolean {
  return kind.scope === "links";
}

type Settled<T> =
  { readonly value: T; readonly error: null } | { readonly value: null; readonly error: Error };

async function settled<T>(work: () => Promise<T>): Promise<Settled<T>> {
  try {
    return { value: await work(), error: null };
  } catch (error) {
    return { value: null, error: error as Error };
  }
}
