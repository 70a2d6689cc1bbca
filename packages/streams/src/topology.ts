import type { ClientApi } from "@sordini/client";
import { buildPlan } from "./topology/build-plan.ts";
import { describePlan } from "./topology/describe.ts";
import { withPlan } from "./topology/plans.ts";
import type { App, View, ViewOptions } from "./types/app.ts";
import type { ReaderOf } from "./types/queries.ts";
import type { Sources, Topology, TopologyOptions, TopologyResult } from "./types/topology.ts";

/**
 * Defines a stream processing application. `define` is called once, synchronously. It connects
 * sources, operators and sinks, and may return an object with the tables that can be queried.
 *
 * `name` is the id of the consumer group, and the prefix of the internal topics. Throws a
 * `StreamsError` with the code INVALID_TOPOLOGY.
 */
export function topology<Tables extends TopologyResult<Tables> = void>(
  name: string,
  define: (sources: Sources) => Tables,
  options: TopologyOptions = {},
): Topology<Tables> {
  const plan = buildPlan(name, define, options);
  const definition: Topology<Tables> = {
    name,
    describe: () => describePlan(plan),
    async start(client, options) {
      // The import is dynamic, so that the test driver never loads `level` or the runtime.
      const { startApp } = await import("./start.ts");
      return (await startApp(plan, client, options)) as App<Tables>;
    },
    async view<Name extends keyof Tables & string>(
      client: ClientApi,
      table: Name,
      options: ViewOptions = {},
    ) {
      const { openView } = await import("./view.ts");
      return (await openView(plan, client, { table, options })) as View<ReaderOf<Tables[Name]>>;
    },
  };
  return withPlan(definition, plan);
}
