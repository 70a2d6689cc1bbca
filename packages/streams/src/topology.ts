import { buildPlan } from "./topology/build-plan.ts";
import { describePlan } from "./topology/describe.ts";
import { withPlan } from "./topology/plans.ts";
import type { Sources, TopologyDefinition, TopologyResult } from "./types/topology.ts";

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
): TopologyDefinition<Tables> {
  const plan = buildPlan(name, define);
  const definition: TopologyDefinition<Tables> = { name, describe: () => describePlan(plan) };
  return withPlan(definition, plan);
}
