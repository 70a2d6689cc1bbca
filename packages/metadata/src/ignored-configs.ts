import { adviceForIgnored, groupConfigs, serverConfigs, topicConfigs } from "@sordini/configs";
import type { ResourceConfigs } from "./image.ts";

const definitions = {
  topic: topicConfigs,
  group: groupConfigs,
  broker: serverConfigs,
  cluster: serverConfigs,
};

/** Lists a resource's configs that have no effect, although they would change Kafka's behaviour. */
export function ignoredConfigsOf({
  resource,
  values,
}: ResourceConfigs): { readonly key: string; readonly advice: string }[] {
  return [...values].flatMap(([key, value]) => {
    const advice = adviceForIgnored(definitions[resource.type].get(key)?.ignored, value);
    return advice === null ? [] : [{ key, advice }];
  });
}
