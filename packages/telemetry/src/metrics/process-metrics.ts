import { monitorEventLoopDelay } from "node:perf_hooks";
import { collectDefaultMetrics, Registry } from "@prometheus-io/client";
import type { Timers } from "@sordini/base";
import { countOpenDescriptors, mainThreadRunnableSeconds } from "@sordini/platform";
import { metrics } from "./definitions.ts";
import { descriptorsWaitMsMax } from "./limits.ts";
import { single } from "./text.ts";

const neverMs = 2 ** 31 - 1;
/** The metrics of the library that this module measures itself. */
const replaced = /^(process_open_fds|nodejs_eventloop_lag_(p50|p99|max)_seconds)$/;

/** The library's monitors cannot be stopped, so they outlive a restart of the server. */
const registry = createRegistry();
const delays = monitorEventLoopDelay({ resolution: 10 });

/** Returns the text of the metrics that describe this process. */
export async function processMetricsText(timers: Timers): Promise<string> {
  const descriptors = single("process_open_fds", await countWithTimeout(timers));
  const utilization = single("nodejs_eventloop_utilization_seconds_total", busySeconds());
  return [await registry.metrics(), ...descriptors, ...utilization, takeDelays()].join("");
}

/**
 * Reports the event loop's delays since the previous scrape. The first scrape starts the monitor,
 * which would otherwise wake a node that is never scraped a hundred times a second.
 */
function takeDelays(): string {
  const lines = [
    ...single("nodejs_eventloop_lag_p50_seconds", delays.percentile(50) / 1e9),
    ...single("nodejs_eventloop_lag_p99_seconds", delays.percentile(99) / 1e9),
    ...single("nodejs_eventloop_lag_max_seconds", delays.max / 1e9),
  ];
  delays.reset();
  delays.enable();
  return lines.join("");
}

/**
 * Prefers the kernel's count, because Node counts a loop as idle while it is throttled inside its
 * poll. Saturated at a tenth of a core, a broker measured 0.65 by Node and 0.94 by the kernel.
 */
function busySeconds(): number | null {
  try {
    return mainThreadRunnableSeconds() ?? performance.eventLoopUtilization().active / 1000;
  } catch (error) {
    // A node that has run out of file descriptors must still report its other metrics.
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EMFILE" || code === "ENFILE") return null;
    throw error;
  }
}

/**
 * Keeps only the metrics in the table. The library's others visit every socket in one event-loop
 * tick, as does its count of file descriptors.
 */
function createRegistry(): Registry {
  const created = new Registry();
  // The library's samples of the event loop are not reported, so their timers should rarely fire.
  const options = { eventLoopUtilizationTimeout: neverMs, eventLoopMonitoringPrecision: neverMs };
  collectDefaultMetrics({ register: created, ...options });
  for (const { name } of created.getMetricsAsArray()) {
    if (!(name in metrics) || replaced.test(name)) created.removeSingleMetric(name);
  }
  return created;
}

/**
 * Resolves to null without /proc, if the process has no descriptor left for reading it, or if a
 * disk that hangs occupies all threads of Node's pool.
 */
function countWithTimeout(timers: Timers): Promise<number | null> {
  return new Promise((resolve) => {
    const timer = timers.after(descriptorsWaitMsMax, () => resolve(null));
    void countOpenDescriptors().then((count) => {
      timer.cancel();
      resolve(count);
    });
  });
}
