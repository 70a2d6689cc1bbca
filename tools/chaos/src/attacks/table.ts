import type { AttackResult } from "./attack-run.ts";

/** Of the p99 beside an attack and before it. */
const ratioMax = 1.5;
/** A p99 below this is noise of the machine, whatever it is a multiple of. */
const noiseMs = 20;
/** More would fill a disk, and hide what matters. */
const linesPerSecondMax = 3;

/** True when the attack did what no stranger may do. */
export function isHarmed(result: AttackResult): boolean {
  const { hasDied, brokenSessions, elections, missing, trouble } = result;
  return hasDied || brokenSessions > 0 || elections > 0 || missing !== 0 || trouble !== null;
}

/** True when good clients beside it were slower than they may become. */
export function isSlowed({ before, beside }: AttackResult): boolean {
  const slowed = (calmMs: number, ms: number): boolean => ms > ratioMax * Math.max(calmMs, noiseMs);
  return (
    slowed(before.producerMs, beside.producerMs) || slowed(before.consumerMs, beside.consumerMs)
  );
}

/** True when a stranger can fill the log. */
export function isLoud({ linesPerSecond }: AttackResult): boolean {
  return linesPerSecond > linesPerSecondMax;
}

/** The results as a table of Markdown. */
export function describeResults(results: readonly AttackResult[]): string {
  const head = [
    "| attack | memory max | CPU, attacker's | turns p99, max, max CPU | " +
      "producer p99 before, beside | consumer p99 before, beside | " +
      "log lines/s | session | read back | verdict |",
    "| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |",
  ];
  return [...head, ...results.map(describeRow)].join("\n");
}

export function describeRow(result: AttackResult): string {
  const { turns, before, beside, brokenSessions, elections, missing, acknowledged } = result;
  const { linesPerSecond } = result;
  const session =
    brokenSessions + elections === 0
      ? "unbroken"
      : `${brokenSessions} broken, ${elections} elections`;
  const cells = [
    result.name,
    `${result.rssMiBMax} MiB`,
    `${percent(result.cpuShare)}, ${percent(result.attackerCpuShare)}`,
    turns === null ? "untold" : `${turns.p99Ms}, ${turns.msMax}, ${turns.cpuMsMax} ms`,
    `${before.producerMs}, ${beside.producerMs} ms`,
    `${before.consumerMs}, ${beside.consumerMs} ms`,
    linesPerSecond.toFixed(1),
    result.hasDied ? "the process died" : session,
    missing === null ? "not readable" : `${acknowledged - missing} of ${acknowledged}`,
    verdictOf(result),
  ];
  return `| ${cells.join(" | ")} |`;
}

function verdictOf(result: AttackResult): string {
  if (isHarmed(result)) return "harmed";
  if (isSlowed(result)) return "slowed";
  return isLoud(result) ? "loud" : "ok";
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}
