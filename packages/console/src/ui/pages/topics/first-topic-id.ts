import { useRef } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";

/** Reads a topic's id only once, so that a dialog never turns to a later topic of that name. */
export function useFirstTopicId(topic: string) {
  const first = useRef<string>(undefined);
  const input = first.current === undefined ? { topic } : null;
  const { data, error } = useQuery("topics.id", input, { refreshMs: null });
  first.current ??= data;
  return { topicId: first.current, idError: error };
}
