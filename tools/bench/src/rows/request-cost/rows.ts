import { ownSide, type Row } from "../../measuring/row.ts";
import type { Workload } from "./clients.ts";

const workloads: Readonly<Record<string, Workload>> = {
  "many-waiting": { partitions: 12, producers: 64, pauseMs: 10, consumers: 0 },
  "one-by-one": { partitions: 1, producers: 1, pauseMs: 0, consumers: 0 },
  "fan-out": { partitions: 6, producers: 1, pauseMs: 2, consumers: 50 },
};

/** The figures leave out system calls, Node's streams and grpc-js. */
export const requestRows: readonly Row[] = Object.entries(workloads).map(([name, workload]) => ({
  name: `requests-${name}`,
  title: `A request of ${name}, in three brokers in memory`,
  groups: ["requests"],
  metrics: {
    cpuUs: { unit: "CPU µs", better: "lower" },
    bytes: { unit: "allocated bytes", better: "lower" },
  },
  seconds: ({ settings }) => 3 + 30 * settings.scale,
  async measure({ settings }) {
    // This loads a whole broker, which the other rows do not need.
    const { measureRequests } = await import("./measure.ts");
    return { [ownSide]: [await measureRequests(workload, 20_000 * settings.scale)] };
  },
}));
