import { setTimeout } from "node:timers/promises";
import { backoffMs, type LogSink, type NodeId } from "@sordini/base";
import { whenStopped } from "../stop-signals.ts";

// If a server runs several brokers, the supervisor starts, restarts and stops their processes.

/** One of the supervised brokers. */
export interface SupervisedBroker {
  readonly nodeId: NodeId;
  readonly isController: boolean;
  /**
   * Runs the broker's process once, and resolves when it has exited. It calls `onReady` with the
   * line that announces the broker, and shuts the process down when `stop` aborts. Never rejects.
   */
  run(stop: AbortSignal, onReady: (line: string) => void): Promise<ProcessExit>;
}

export type ProcessExit =
  | { readonly kind: "clean" }
  /** The process has reported an error, or could not be started. */
  | { readonly kind: "failed"; readonly reason: string }
  | { readonly kind: "killed"; readonly reason: string };

export interface SupervisorOptions {
  readonly log: LogSink;
  readonly stop: AbortSignal;
  /** Called once, when every broker has become ready, with the lines that announce them. */
  readonly onReady: (lines: readonly string[]) => void;
  readonly timing?: Timing;
}

export interface Timing {
  /** The delay before a restart starts at the minimum, and doubles with each exit. */
  readonly restartMsMin: number;
  readonly restartMsMax: number;
  /** After a process has run for this long, the delay starts again at the minimum. */
  readonly stableMs: number;
  /** How long the controller keeps running for the controlled shutdown of the other brokers. */
  readonly controllerWaitMs: number;
}

const defaultTiming: Timing = {
  restartMsMin: 100,
  restartMsMax: 30_000,
  stableMs: 60_000,
  controllerWaitMs: 10_000,
};

/**
 * Runs the brokers until `stop` aborts, and restarts each one that exits. If a broker fails before
 * it has ever been ready, all brokers are stopped, because an operator must fix the cause. Resolves
 * once every process has exited: to null after a clean shutdown, and otherwise to the reason.
 */
export async function supervise(
  brokers: readonly SupervisedBroker[],
  { log, stop, onReady, timing = defaultTiming }: SupervisorOptions,
): Promise<string | null> {
  const lines = new Map<SupervisedBroker, string>();
  const problems: string[] = [];
  const failed = new AbortController();
  const stopOthers = AbortSignal.any([stop, failed.signal]);
  const stopController = new AbortController();
  const start = async (broker: SupervisedBroker, signal: AbortSignal): Promise<void> => {
    const onFirstReady = (line: string): void => {
      lines.set(broker, line);
      if (lines.size === brokers.length) onReady(brokers.flatMap((each) => lines.get(each) ?? []));
    };
    const problem = await keepRunning(broker, { log, stop: signal, timing, onFirstReady });
    if (problem === null) return;
    problems.push(problem);
    failed.abort();
  };
  const controllers = brokers
    .filter(({ isController }) => isController)
    .map((broker) => start(broker, stopController.signal));
  const others = brokers
    .filter(({ isController }) => !isController)
    .map((broker) => start(broker, stopOthers));

  await whenStopped(stopOthers);
  // The controller stops last. The brokers need an active controller for their controlled shutdown,
  // and this server may run the only one.
  const timeout = globalThis.setTimeout(() => stopController.abort(), timing.controllerWaitMs);
  await Promise.all(others);
  clearTimeout(timeout);
  stopController.abort();
  await Promise.all(controllers);
  return problems[0] ?? null;
}

interface RestartOptions {
  readonly log: LogSink;
  readonly stop: AbortSignal;
  readonly timing: Timing;
  readonly onFirstReady: (line: string) => void;
}

/** Resolves to null after a clean shutdown, or to the reason why the start or the stop failed. */
async function keepRunning(
  broker: SupervisedBroker,
  { log, stop, timing, onFirstReady }: RestartOptions,
): Promise<string | null> {
  const { nodeId } = broker;
  let wasReady = false;
  const onReady = (line: string): void => {
    if (wasReady) log.info("A broker is serving again", { broker: nodeId });
    else onFirstReady(line);
    wasReady = true;
  };
  const delays = { firstMs: timing.restartMsMin, growth: 2, maxMs: timing.restartMsMax };
  let restarts = 0;
  while (!stop.aborted) {
    const startMs = performance.now();
    const exit = await broker.run(stop, onReady);
    if (stop.aborted) {
      return exit.kind === "clean" ? null : `Broker ${nodeId} did not stop cleanly: ${exit.reason}`;
    }
    if (exit.kind === "failed" && !wasReady) {
      return `Broker ${nodeId} failed to start: ${exit.reason}`;
    }
    if (performance.now() - startMs >= timing.stableMs) restarts = 0;
    const delayMs = backoffMs(++restarts, delays);
    const reason = exit.kind === "clean" ? "its process was stopped" : exit.reason;
    log.warn("Restarting a broker whose process has exited", { broker: nodeId, reason, delayMs });
    const pause = setTimeout(delayMs, undefined, { signal: stop });
    await pause.catch(() => undefined); // The loop condition handles the abort.
  }
  return null;
}
