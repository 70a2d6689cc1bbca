// Measures the cost of membership changes. Steps during a fault of the cluster are excluded,
// because their duration is dominated by the failover.

import type { Row } from "../../runner/report-text.ts";
import { percentile } from "../../support/metrics.ts";
import type { GroupHistory, MemberEvent, Step } from "./events.ts";
import { Owners } from "./owners.ts";

/** The measurements for one lineup. A value is null if no step measured it. */
export interface Timings {
  readonly lineup: string;
  readonly crashes: number;
  /** The time from SIGKILL until other members are processing all of the victim's partitions. */
  readonly takeoverP50Ms: number | null;
  readonly takeoverP99Ms: number | null;
  /** The longest time for which a rebalance revoked a partition that kept its owner. */
  readonly stoppedMsMax: number | null;
  /** The longest gap between records of a partition that kept its owner. */
  readonly gapMsMax: number | null;
  /** The longest gap in steps without a fault, as a baseline for this load and machine. */
  readonly calmGapMsMax: number | null;
}

interface StepTimings extends Step {
  readonly takeoverMs: number;
  /** One value for each partition that kept its owner. */
  readonly stoppedMs: readonly number[];
  readonly gapMs: readonly number[];
}

/** Returns the measurements for each lineup, in run order. */
export function timingsOf(history: GroupHistory): readonly Timings[] {
  const faults = history.steps.filter(({ kind }) => kind === "broker");
  const undisturbed = history.steps.filter((step) =>
    faults.every(({ fromMs, toMs }) => toMs <= step.fromMs || step.toMs <= fromMs),
  );
  const measured = [...measureSteps({ ...history, steps: undisturbed })];
  return [...Map.groupBy(measured, ({ lineup }) => lineup)].map(([lineup, steps]) => {
    const takeovers = steps.filter(({ kind }) => kind === "crash").map((step) => step.takeoverMs);
    const calm = steps.filter(({ kind }) => kind === "calm");
    const changes = steps.filter(({ kind }) => kind !== "calm");
    return {
      lineup,
      crashes: takeovers.length,
      takeoverP50Ms: percentile(takeovers, 0.5),
      takeoverP99Ms: percentile(takeovers, 0.99),
      stoppedMsMax: longest(changes.flatMap(({ stoppedMs }) => stoppedMs)),
      gapMsMax: longest(changes.flatMap(({ gapMs }) => gapMs)),
      calmGapMsMax: longest(calm.flatMap(({ gapMs }) => gapMs)),
    };
  });
}

export function rowsOfTimings(timings: Timings): readonly Row[] {
  const { lineup, crashes, takeoverP50Ms: p50, takeoverP99Ms: p99 } = timings;
  const ms = (value: number | null): string => (value === null ? "-" : `${value} ms`);
  const gaps = `longest gap ${ms(timings.gapMsMax)} (${ms(timings.calmGapMsMax)} without faults)`;
  return [
    ["members", lineup],
    ["  takeover", `p50 ${ms(p50)}, p99 ${ms(p99)}, crashes: ${crashes}`],
    ["  other members", `stopped for at most ${ms(timings.stoppedMsMax)}, ${gaps}`],
  ];
}

function* measureSteps({ events, steps, ends }: GroupHistory): Generator<StepTimings> {
  const owners = new Owners();
  let next = 0;
  const advance = (toMs: number): readonly MemberEvent[] => {
    const from = next;
    while ((events[next]?.atMs ?? Infinity) < toMs) owners.observe(events[next++] as MemberEvent);
    return events.slice(from, next);
  };
  for (const step of steps) {
    advance(step.fromMs);
    const before = ends.flatMap((_, partition) =>
      owners.membersOf(partition).map((member) => ({ member, partition })),
    );
    const during = advance(step.toMs).filter(({ member }) => member !== step.victim);
    const takenOver = before
      .filter(({ member }) => member === step.victim)
      .map(({ partition }) => processingTimes(during, partition)[0] ?? step.toMs);
    const kept = before.filter(
      ({ member, partition }) =>
        member !== step.victim && owners.partitionsOf(member).includes(partition),
    );
    yield {
      ...step,
      takeoverMs: Math.max(step.fromMs, ...takenOver) - step.fromMs,
      stoppedMs: kept.map((each) => timeWithout(during, each)),
      gapMs: kept.map(({ partition }) => longestGap(processingTimes(during, partition), step)),
    };
  }
}

function processingTimes(events: readonly MemberEvent[], partition: number): readonly number[] {
  return events
    .filter((event) => event.kind === "processed" && event.partition === partition)
    .map(({ atMs }) => atMs);
}

/** Returns the time from a partition's first release to its last assignment, or 0 if none. */
function timeWithout(
  events: readonly MemberEvent[],
  { member, partition }: { readonly member: string; readonly partition: number },
): number {
  const changes = events.filter(
    (each) => each.member === member && "partitions" in each && each.partitions.includes(partition),
  );
  return (changes.at(-1)?.atMs ?? 0) - (changes[0]?.atMs ?? 0);
}

function longestGap(times: readonly number[], { fromMs, toMs }: Step): number {
  return longest([...times, toMs].map((atMs, index) => atMs - (times[index - 1] ?? fromMs))) ?? 0;
}

function longest(times: readonly number[]): number | null {
  return percentile(times, 1);
}
