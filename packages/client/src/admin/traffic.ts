import { historyAgesMs, mergeHistory } from "@sordini/model/history";
import type { Brokers } from "../cluster/brokers.ts";
import { requireSordini } from "../cluster/calls.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerTraffic, ClusterHistory, HistoryQuery } from "../types/traffic-admin.ts";
import { surveyCall } from "./survey.ts";

/** Reads one broker's counters. A failure is part of the result. */
export async function describeTraffic(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly includeTopics: boolean },
): Promise<BrokerTraffic> {
  await requireSordini(brokers, "describeTraffic");
  const call = { name: "describeTraffic", request } as const;
  const response = await surveyCall(brokers, { host, port }, call);
  if (response.error !== null) return { nodeId, traffic: null, error: response.error };
  return { nodeId, traffic: response.value.sample, error: null };
}

/** See `Admin.describeHistory`. */
export async function describeHistory(
  brokers: Brokers,
  all: readonly BrokerDescription[],
  request: HistoryQuery,
): Promise<ClusterHistory> {
  await requireSordini(brokers, "describeHistory");
  const call = { name: "describeHistory", request } as const;
  const parts = await Promise.all(
    all.map(async ({ nodeId, host, port }) => {
      const response = await surveyCall(brokers, { host, port }, call);
      const series = response.error === null ? response.value.series : null;
      return { nodeId, series, error: response.error };
    }),
  );
  const errors = parts.flatMap(({ error }) => error ?? []);
  const failure = errors.find(({ retriable }) => !retriable) ?? errors[0];
  if (failure !== undefined && errors.length === parts.length) throw failure;
  const known = parts.flatMap(({ series }) => series ?? []);
  return {
    agesMs: historyAgesMs(request),
    series: mergeHistory(request, known),
    missing: parts.flatMap(({ series, ...broker }) => (series === null ? [broker] : [])),
  };
}
