import { apis } from "@sordini/wire";
import { awaitMetadata } from "../fixtures.ts";
import type { Response, Scenario, Session } from "../session.ts";

type Entity = Response<typeof apis.alterClientQuotas>["entries"][number]["entity"];

// The names are fixed, because Kafka's order depends on their hashes.
const user = { entityType: "user", entityName: "ordered" };
const clients = ["billing", "search", "audit", null].map((entityName) => {
  return { entityType: "client-id", entityName };
});
const entities = [[user], ...clients.map((client) => [user, client])];
const keys = ["request_percentage", "consumer_byte_rate", "producer_byte_rate"];

/** The order of the lists in quota responses, which the other scenarios do not compare. */
export const quotaOrder: Scenario = {
  name: "quota-order",
  async run(session) {
    await alter(session, { remove: false });
    await awaitMetadata(session);
    const components = [{ entityType: "user", matchType: 0, match: user.entityName }];
    const described = await session.send(apis.describeClientQuotas, { components, strict: false });
    const lines = described.entries?.map(({ entity, values }) => {
      return `${format(entity)}: ${values.map(({ key }) => key).join()}`;
    });
    session.observe(apis.describeClientQuotas, "order", lines?.join("; ") ?? null);
    await alter(session, { remove: true });
  },
};

async function alter(session: Session, { remove }: { readonly remove: boolean }): Promise<void> {
  const entries = entities.map((entity, index) => {
    return { entity, ops: keys.slice(index % 2).map((key) => ({ key, value: 100_000, remove })) };
  });
  const altered = await session.send(apis.alterClientQuotas, { entries, validateOnly: false });
  const order = altered.entries.map(({ entity }) => format(entity)).join("; ");
  session.observe(apis.alterClientQuotas, `order, remove ${remove}`, order);
}

function format(entity: Entity): string {
  return entity.map(({ entityType, entityName }) => `${entityType}=${entityName}`).join();
}
