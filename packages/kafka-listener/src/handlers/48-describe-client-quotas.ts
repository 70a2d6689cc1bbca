import { type Failure, failure, inHashMapOrder, isFailure, stringHash } from "@sordini/base";
import { type EntityQuotas, partsOfEntity, type QuotaFilterComponent } from "@sordini/metadata";
import { mapInSlices } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { quotaMatchTypes } from "@sordini/model";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { inKafkaOrder } from "../translate/quota-order.ts";
import { handler } from "./handler.ts";
import { requireMetadata } from "../translate/brokers.ts";

type Component = RequestOf<typeof apis.describeClientQuotas>["components"][number];

/** DescribeClientQuotas v0-1 lists the quotas of the entities that match a filter (KIP-546). */
export const describeClientQuotas = handler({
  api: apis.describeClientQuotas,
  versions: [0, 1],
  operations: ["describeClientQuotas"],
  async handle({ components, strict }, context) {
    requireMetadata(context);
    const invalid = components.map(checkMatchType).find((each) => each !== null);
    if (invalid !== undefined) {
      return { ...outcomeOf(denialOf(context, "describeConfigs") ?? invalid), entries: null };
    }
    const filter = { components: components.map(toComponent), strict };
    const entries = await context.broker.describeClientQuotas(filter, context, (found, pause) =>
      mapInSlices(found, pause, toEntry),
    );
    if (isFailure(entries)) return { ...outcomeOf(entries), entries: null };
    // Kafka copies the matches of a filter into a new map, which Java gives this capacity.
    const capacity = components.length === 0 ? 0 : Math.floor(entries.length / 0.75 + 1);
    return { ...outcomeOf(entries), entries: inKafkaOrder(entries, { entries: capacity }) };
  },
});

function checkMatchType({ matchType, match }: Component): Failure | null {
  if (!Object.values(quotaMatchTypes).includes(matchType)) {
    return failure("INVALID_REQUEST", `Unknown match type ${matchType}`);
  }
  if ((matchType === quotaMatchTypes.exact) === (match !== null)) return null;
  return failure("INVALID_REQUEST", "A filter must give a name if and only if its match is exact");
}

function toComponent({ entityType: type, matchType, match }: Component): QuotaFilterComponent {
  return matchType === quotaMatchTypes.any ? { type } : { type, name: match };
}

function toEntry({ entity, values }: EntityQuotas) {
  const sorted = inHashMapOrder([...values], ([key]) => stringHash(key), 0);
  return {
    entity: partsOfEntity(entity).map(({ type, name }) => ({ entityType: type, entityName: name })),
    values: sorted.map(([key, value]) => ({ key, value })),
  };
}
