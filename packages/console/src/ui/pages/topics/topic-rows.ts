import type { TopicSummary } from "@sordini/client";
import { useEffect, useMemo } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import type { Output } from "../../client/calls.ts";
import { refreshMsFor, useHistory } from "../../client/history.ts";
import { useQuery } from "../../client/hooks.ts";
import { topicRates } from "./rates.ts";

type Listing = Output<"topics.list">[number];

/** A topic, whose summary and rate arrive later than its name. */
export type TopicRow = Listing & Partial<TopicSummary> & { readonly rate: number | null };

/** The first rate needs two readings, so the second one follows sooner than the later ones. */
const secondReadingMs = 1000;

/** Completes a listing with summaries and rates, and from then on keeps it current. */
export function useTopicRows(listing: readonly Listing[]) {
  const refreshMs = refreshMsFor(listing.length);
  const summaries = useQuery("topics.summaries", {}, { refreshMs });
  const { rates, warning } = useRates(refreshMs);
  const topics = summaries.data?.topics ?? listing;
  const { error } = summaries;
  const rows = useMemo(
    () =>
      topics.map((topic): TopicRow => ({ ...topic, rate: rates && (rates.get(topic.name) ?? 0) })),
    [topics, rates],
  );
  const failure = error && !summaries.data ? `The states are unknown: ${error.message}` : null;
  const isOffline = rows.some(({ state, sizeBytes }) => state === "offline" && sizeBytes === null);
  const offline = isOffline
    ? "The size of a topic is unknown while all replicas of a partition are offline."
    : null;
  return { rows, warnings: [failure, ...(summaries.data?.warnings ?? []), offline, warning] };
}

function useRates(refreshMs: number) {
  const { data, error, refresh } = useQuery("topics.traffic", isSordini() ? {} : null, {
    refreshMs,
  });
  const readings = useHistory(data, 2);
  useEffect(() => {
    if (readings.length !== 1) return;
    const timer = setTimeout(refresh, secondReadingMs);
    return () => clearTimeout(timer);
  }, [readings.length]);
  const rates = useMemo(() => {
    const [earlier, later] = readings;
    return earlier && later ? topicRates(earlier.value, later.value) : null;
  }, [readings]);

  if (error !== null) return { rates: null, warning: `The rates are unknown: ${error.message}` };
  const silent = data?.find(({ counters }) => counters === null);
  const reason = `broker ${silent?.nodeId} is unreachable or has no HTTP listener`;
  return { rates, warning: silent ? `The rates are unknown: ${reason}.` : null };
}
