import { compareText } from "@sordini/metadata";
import type { Image } from "../image.ts";
import type { ConsumerGroup } from "./group.ts";

/**
 * Returns the consumer groups that must be woken because these topics were created, deleted or
 * expanded. A group with a pattern subscription is always included.
 */
export function groupsSubscribedTo(image: Image, changed: ReadonlySet<string>): readonly string[] {
  return [...image.groups]
    .filter(([, group]) => group.type === "consumer" && isAffected(group, changed))
    .map(([groupId]) => groupId)
    .sort(compareText);
}

function isAffected({ topics, members }: ConsumerGroup, changed: ReadonlySet<string>): boolean {
  if ([...topics.keys()].some((name) => changed.has(name))) return true;
  return members.values().some(({ subscribedTopicNames, subscribedTopicRegex }) => {
    return subscribedTopicRegex !== null || subscribedTopicNames.some((name) => changed.has(name));
  });
}
