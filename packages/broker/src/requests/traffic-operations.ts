import { failure } from "@sordini/base";
import { clusterResource, groupResource, topicResource } from "@sordini/metadata";
import type { CallResponse } from "@sordini/model/calls";
import type { HistoryRead, HistorySubject } from "@sordini/model/history";
import type { TopicTraffic } from "../ports/meter.ts";
import { mapInSlices, operation } from "./operation.ts";

export interface TrafficRequest {
  readonly includeTopics: boolean;
  /** Set by authorization. */
  readonly mayDescribe?: (topic: string) => boolean;
}

/** Returns this broker's cumulative counters, from which a client computes rates. */
export const describeTraffic = operation<TrafficRequest, CallResponse<"describeTraffic">>({
  authorize(request, permissions) {
    const mayDescribe = (topic: string) => permissions.allows("describe", topicResource(topic));
    const denial = permissions.check("describe", clusterResource);
    return denial ?? { request: { ...request, mayDescribe } };
  },
  cost: ({ includeTopics }, { traffic }) => (includeTopics ? (traffic?.activeTopicCount ?? 0) : 0),
  async handle({ includeTopics, mayDescribe }, { core, pause }) {
    const sample = (await core.traffic?.sample({ includeTopics })) ?? null;
    if (sample === null || mayDescribe === undefined) return { sample };
    const topics: TopicTraffic[] = [];
    await mapInSlices(sample.topics, pause, (each) => {
      if (mayDescribe(each.topic)) topics.push(each);
    });
    return { sample: { ...sample, topics } };
  },
});

/** Returns the last hour of this broker's traffic, or of the lag of the groups it coordinates. */
export const describeHistory = operation<HistoryRead, CallResponse<"describeHistory">>({
  authorize(request, permissions) {
    if (request.of !== "lag") {
      const resource = request.topic === undefined ? clusterResource : topicResource(request.topic);
      return permissions.check("describe", resource) ?? { request };
    }
    const isVisible = ({ group = "", topic = "" }: HistorySubject) =>
      permissions.allows("describe", groupResource(group)) &&
      permissions.allows("describe", topicResource(topic));
    return { request: { ...request, isVisible } };
  },
  cost: () => historyCost,
  async handle(request, { core, pause }) {
    if (!["traffic", "lag"].includes(request.of)) {
      return failure("INVALID_REQUEST", 'The field "of" must be "traffic" or "lag"');
    }
    const steps = core.traffic?.readHistory(request) ?? null;
    if (steps === null) return { series: null };
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) return { series: step.value };
      await pause();
    }
  },
});

/** The history has at most about this many series. */
const historyCost = 2_000;
