import { historyAgesMs, mergeHistory } from "@sordini/model/history";
import type { Brokers } from "../cluster/brokers.ts";
import { callAt, requireSordini } from "../cluster/calls.ts";
import { attemptTimeoutMsMax, surveyCallMs } from "../limits.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerTraffic, ClusterHistory, HistoryQuery } from "../types/traffic-admin.ts";
import { settled } from "./items.ts";

/** Reads one broker's counters. Does not retry: a failure is part of the result. */
export async function describeTraffic(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly includeTopics: boolean },
): Promise<BrokerTraffic> {
  await requireSordini(brokers, "describeTraffic");
  const timeoutMs = Math.min(attemptTimeoutMsMax, brokers.requestTimeoutMs);
  const call = { name: "describeTraffic", request, timeoutMs } as const;
  const response = await settled(`broker ${nodeId}`, callAt(brokers, { host, port }, call));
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
  const call = { name: "describeHistory", request, timeoutMs: surveyCallMs } as const;
  const parts = await Promise.all(
    all.map(async ({ nodeId, host, port }) => {
      const response = await settled(`broker ${nodeId}`, callAt(brokers, { host, port }, call));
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
