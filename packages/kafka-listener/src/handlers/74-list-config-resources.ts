import { errorCode, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { brokerResource, groupResource, topicResource } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/** Topics, brokers, broker loggers, client metrics and groups. */
const kafkaResourceTypes: ReadonlySet<number> = new Set([2, 4, 8, 16, 32]);

/**
 * ListConfigResources v0-1 lists the resources of the requested types, or of all types. Version 0
 * lists only client metrics subscriptions, which Sordini does not have.
 */
export const listConfigResources = handler({
  api: apis.listConfigResources,
  versions: [0, 1],
  operations: ["listConfigResources"],
  async handle({ resourceTypes }, context) {
    const names = await context.broker.listConfigResources(null, context);
    if (isFailure(names)) return { errorCode: errorCode(names.error), configResources: [] };
    if (!resourceTypes.every((type) => kafkaResourceTypes.has(type))) {
      return { errorCode: errorCode("UNSUPPORTED_VERSION"), configResources: [] };
    }
    const namesByType = new Map([
      [topicResource, names.topic],
      [brokerResource, names.broker],
      [groupResource, names.group],
    ]);
    const types = [...(resourceTypes.length === 0 ? namesByType.keys() : new Set(resourceTypes))];
    return {
      errorCode: 0,
      configResources: (context.version === 0 ? [] : types).flatMap((resourceType) =>
        (namesByType.get(resourceType) ?? []).map((resourceName) => ({
          resourceName,
          resourceType,
        })),
      ),
    };
  },
});
