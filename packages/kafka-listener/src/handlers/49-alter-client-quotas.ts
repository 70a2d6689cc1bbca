import { isFailure } from "@sordini/base";
import type { QuotaAlteration } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { inKafkaOrder } from "../translate/quota-order.ts";
import { handler } from "./handler.ts";

type Entry = RequestOf<typeof apis.alterClientQuotas>["entries"][number];

/** AlterClientQuotas v0-1 sets and removes the quotas of users, client ids and IPs (KIP-546). */
export const alterClientQuotas = handler({
  api: apis.alterClientQuotas,
  versions: [0, 1],
  operations: ["alterClientQuotas"],
  async handle({ entries, validateOnly }, context) {
    const alterations = entries.map(toAlteration);
    const command = { kind: "alterClientQuotas", alterations, validateOnly } as const;
    const reply = await context.broker.alterClientQuotas(command, context);
    const results = entries.map(({ entity }, index) => {
      const result = isFailure(reply) ? reply : (reply.failures[index] ?? reply);
      return { entity, ...outcomeOf(result) };
    });
    return { entries: inKafkaOrder(results, { parts: 0 }) };
  },
});

function toAlteration({ entity, ops }: Entry): QuotaAlteration {
  return {
    entity: entity.map(({ entityType, entityName }) => ({ type: entityType, name: entityName })),
    changes: ops.map(({ key, value, remove }) => ({ key, value: remove ? null : String(value) })),
  };
}
