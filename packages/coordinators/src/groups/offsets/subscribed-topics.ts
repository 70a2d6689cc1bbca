import type { ConsumerMember } from "../consumer/group.ts";
import { subscribedTopics } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";

/**
 * The topics that the group's members subscribe to, whose offsets must be kept. The result is
 * "unknown" if the members are not consumers, or a subscription is unparsable or unresolved.
 */
export function subscribedTopicsOf(draft: Draft): ReadonlySet<string> | "unknown" {
  const { membership, group, consumerGroup } = draft;
  if (membership.members.size > 0 && membership.protocolType !== "consumer") return "unknown";
  const { patterns, visibility } = draft.context;
  const isUnresolved = ({ memberId, subscribedTopicRegex: pattern }: ConsumerMember): boolean => {
    if (pattern === null) return false;
    if (patterns.topicsOf(draft.groupId, pattern) === null) return true;
    return visibility?.knows(draft.groupId, memberId) === false;
  };
  if (consumerGroup?.members.values().some(isUnresolved) === true) return "unknown";
  const topics = new Set(consumerGroup?.topics.keys());
  for (const { protocols } of membership.members.values()) {
    // Before a protocol has been selected, any of a member's protocols may become the one in use.
    const selected = protocols.filter(({ name }) => name === group?.protocol);
    for (const { metadata } of selected.length > 0 ? selected : protocols) {
      const names = subscribedTopics(metadata);
      if (names === null) return "unknown";
      for (const name of names) topics.add(name);
    }
  }
  return topics;
}
