import { signal } from "@preact/signals";
import type { Message } from "../../../api/messages/model.ts";
import { type TopicTarget, useTarget } from "../../components/index.ts";

/** The records that the list has shown last. They tell the page what kind of topic this is. */
export const shownMessages = signal<readonly Message[]>([]);

/** The topic whose records the list or the tail shows. */
export const shownTopic = signal<{ topic: string; topicId: string } | null>(null);

/** Identifies the listed topic as it was listed, and any other as it is when it is chosen. */
export function useMessagesTarget(names: readonly string[]): TopicTarget {
  const { data, error } = useTarget(names);
  const shown = shownTopic.peek();
  const topics = data?.topics.map((each) => (each.topic === shown?.topic ? shown : each));
  return { error, data: topics && { topics } };
}
