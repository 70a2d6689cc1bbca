import { type ConfigResourceType, topicConfigs } from "./topic-settings.ts";

/** Maps a topic key to its broker key or vice versa, for users who have confused the two. */
export function equivalentKeys(type: ConfigResourceType, key: string): readonly string[] | null {
  if (type !== "topic") {
    const brokerKey = topicConfigs.get(key)?.brokerKey;
    return brokerKey === undefined ? null : [brokerKey];
  }
  const found = [...topicConfigs].find(([, definition]) => definition.brokerKey === key);
  return found === undefined ? null : [found[0]];
}
