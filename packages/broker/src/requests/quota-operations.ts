import { describeQuotas, type EntityQuotas, type QuotaFilter } from "@sordini/metadata";
import { operation } from "./operation.ts";
import { onCluster } from "./rules.ts";

/** Lists the quotas of the entities that match a filter (KIP-546). */
export const describeClientQuotas = operation<QuotaFilter, readonly EntityQuotas[]>({
  authorize: onCluster("describeConfigs"),
  cost: (_, { view }) => view.image.quotas.size,
  handle: (filter, { core: { view } }) => describeQuotas(view.image.quotas, filter),
});
