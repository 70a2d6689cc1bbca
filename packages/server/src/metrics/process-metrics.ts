import { collectDefaultMetrics, Registry } from "@prometheus-io/client";
import type { Timers } from "@sordini/base";
import { countOpenDescriptors } from "@sordini/platform";
import { metrics } from "./definitions.ts";
import { descriptorsWaitMsMax } from "./limits.ts";
import { single } from "./text.ts";

/** The library's monitors cannot be stopped, so they outlive a restart of the server. */
const registry = createRegistry();

/** Returns the text of the metrics that describe this process. */
export async function processMetricsText(timers: Timers): Promise<string> {
  const descriptors = single("process_open_fds", await countWithTimeout(timers));
  return [await registry.metrics(), ...descriptors].join("");
}

/**
 * Keeps only the metrics in the table. The library's others visit every socket in one event-loop
 * tick, as does its count of file descriptors.
 */
function createRegistry(): Registry {
  const created = new Registry();
  // The utilization is not reported, so its timer should fire as rarely as possible.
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
