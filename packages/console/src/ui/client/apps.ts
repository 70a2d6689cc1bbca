import { appsAmong, isNamedAfterApp } from "@sordini/model/internal-topics";
import { useEffect, useMemo } from "preact/hooks";
import { useQuery } from "./hooks.ts";

/**
 * Returns the Streams app whose internal topic this is, or null for any other topic. Returns
 * undefined until that is known.
 */
export function useAppOfTopic(topic: string): string | null | undefined {
  const mayBeInternal = /-(changelog|repartition|metadata|streams-status|streams-late)$/.test(
    topic,
  );
  const input = mayBeInternal ? { topics: [topic] } : null;
  const { data } = useQuery("apps.ofTopics", input, { refreshMs: null });
  if (!mayBeInternal) return null;
  return data && (data[0]?.[1] ?? null);
}

/** Maps the apps' internal topics in a listing to their app. The names decide until it is known. */
export function useAppsOfTopics(
  listing: readonly { readonly name: string }[],
): ReadonlyMap<string, string> {
  const byName = useMemo(() => {
    const apps = appsAmong(listing);
    return listing.flatMap(({ name }) =>
      apps.filter((app) => isNamedAfterApp(name, app)).map((app) => [name, app] as const),
    );
  }, [listing]);
  const input = byName.length === 0 ? null : {};
  const { data, refresh } = useQuery("apps.ofTopics", input, { refreshMs: null });
  useEffect(() => {
    if (data !== undefined) refresh();
  }, [byName.join()]);
  return new Map(data ?? byName);
}
