import { readdir } from "node:fs/promises";
import { collectDefaultMetrics, Registry } from "@prometheus-io/client";
import { metrics } from "./definitions.ts";
import { single } from "./text.ts";

/** The library's monitors cannot be stopped, so they outlive a restart of the server. */
const registry = createRegistry();

/** Returns the text of the metrics that describe this process. */
export async function processMetricsText(): Promise<string> {
  const descriptors = single("process_open_fds", await countOpenDescriptors());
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

/** Resolves to null without /proc, or if the process has no descriptor left for reading it. */
function countOpenDescriptors(): Promise<number | null> {
  // The list includes the descriptor through which it is read.
  return readdir("/proc/self/fd").then(
    (descriptors) => descriptors.length - 1,
    () => null,
  );
}
