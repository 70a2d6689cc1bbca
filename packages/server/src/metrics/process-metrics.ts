import { collectDefaultMetrics, Registry } from "@prometheus-io/client";
import type { Timers } from "@sordini/base";
import { countOpenDescriptors, mainThreadRunnableSeconds } from "@sordini/platform";
import { metrics } from "./definitions.ts";
import { descriptorsWaitMsMax } from "./limits.ts";
import { single } from "./text.ts";

/** The library's monitors cannot be stopped, so they outlive a restart of the server. */
const registry = createRegistry();

/** Returns the text of the metrics that describe this process. */
export async function processMetricsText(timers: Timers): Promise<string> {
  const descriptors = single("process_open_fds", await countWithTimeout(timers));
  const utilization = single("nodejs_eventloop_utilization_seconds_total", busySeconds());
  return [await registry.metrics(), ...descriptors, ...utilization].join("");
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
  // The library's samples of the utilization are not reported, so their timer should rarely fire.
  const options = { register: created, eventLoopUtilizationTimeout: 2 ** 31 - 1 };
  collectDefaultMetrics(options);
  for (const { name } of created.getMetricsAsArray()) {
    if (!(name in metrics) || name === "process_open_fds") created.removeSingleMetric(name);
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
