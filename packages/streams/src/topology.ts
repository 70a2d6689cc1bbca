import { buildPlan } from "./topology/build-plan.ts";
import { describePlan } from "./topology/describe.ts";
import { withPlan } from "./topology/plans.ts";
import type { App } from "./types/app.ts";
import type { Sources, Topology, TopologyResult } from "./types/topology.ts";

/**
 * Defines a stream processing application. `define` is called once, synchronously. It connects
 * sources, operators and sinks, and may return an object with the tables that can be queried.
 *
 * `name` names the consumer group, and begins the names of the internal topics. Throws a
 * `StreamsError` with the code INVALID_TOPOLOGY.
 */
export function topology<Tables extends TopologyResult<Tables> = void>(
  name: string,
  define: (sources: Sources) => Tables,
): Omit<Topology<Tables>, "view"> {
  const plan = buildPlan(name, define);
  const definition: Omit<Topology<Tables>, "view"> = {
    name,
    describe: () => describePlan(plan),
    async start(client, options) {
      // The import is dynamic, so that the test driver never loads `level` or the runtime.
      const { startApp } = await import("./start.ts");
      return (await startApp(plan, client, options)) as App<Tables>;
    },
  };
  return withPlan(definition, plan);
}
