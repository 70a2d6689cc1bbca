import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { brokerResource, groupResource, topicResource } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/** Topics, brokers, broker loggers, client metrics and groups. */
const kafkaResourceTypes: ReadonlySet<number> = new Set([2, 4, 8, 16, 32]);

/**
 * ListConfigResources v0-1: what can have settings, of the types that are asked for, or of all. In
 * v0 that is what clients report of themselves, of which there is nothing here.
 */
export const listConfigResources = handler({
  api: apis.listConfigResources,
  versions: [0, 1],
  handle({ resourceTypes }, { broker: { metadata }, version }) {
    const namesOf = new Map([
      [topicResource, () => metadata.topics().map(({ name }) => name)],
      [brokerResource, () => metadata.brokers().map(({ nodeId }) => String(nodeId))],
      [groupResource, () => [...metadata.configuredGroups()]],
    ]);
    if (!resourceTypes.every((type) => kafkaResourceTypes.has(type))) {
      return { errorCode: errorCode("UNSUPPORTED_VERSION"), configResources: [] };
    }
    const types = [...(resourceTypes.length === 0 ? namesOf.keys() : new Set(resourceTypes))];
    return {
      errorCode: 0,
      configResources: (version === 0 ? [] : types).flatMap((resourceType) => {
        const names = namesOf.get(resourceType)?.() ?? [];
        return names.map((resourceName) => ({ resourceName, resourceType }));
      }),
    };
  },
});
