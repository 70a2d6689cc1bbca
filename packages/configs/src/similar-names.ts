import { type ConfigResourceType, topicConfigs } from "./topic-settings.ts";

/** A broker's key where a topic's is wanted, and the other way round. */
export function equivalentKeys(type: ConfigResourceType, key: string): readonly string[] | null {
  if (type !== "topic") {
    const brokerKey = topicConfigs.get(key)?.brokerKey;
    return brokerKey === undefined ? null : [brokerKey];
  }
  const found = [...topicConfigs].find(([, definition]) => definition.brokerKey === key);
  return found === undefined ? null : [found[0]];
}
