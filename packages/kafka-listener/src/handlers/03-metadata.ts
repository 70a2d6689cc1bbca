import { errorCode, isFailure, quickRetryMs, sleep } from "@sordini/base";
import {
  mapInSlices,
  type MissingTopic,
  type TopicSelector,
  type TopicState,
  topicCreationsMax,
} from "@sordini/broker";
import { clusterResource } from "@sordini/metadata";
import { isInternalTopic } from "@sordini/metadata";
import { apis, operationsOmitted, type RequestOf, zeroUuid } from "@sordini/wire";
import { ClosingError } from "../connections/closing-error.ts";
import { metadataCatchUpMsMax } from "../limits.ts";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { adminBroker, brokersOn, liveBrokersOn } from "../translate/brokers.ts";
import { orClose, outcomeOf, resultAt } from "../translate/outcome.ts";
import { toPartition } from "../translate/partitions.ts";
import { type Context, handler } from "./handler.ts";
import { type MetadataTopic, TopicEncodings } from "../translate/topic-encodings.ts";

type Request = RequestOf<typeof apis.metadata>;
type MetadataContext = Context<"describeTopics" | "autoCreateTopics">;
type Topic = Awaited<ReturnType<typeof describeTopics>>[number];

/**
 * Metadata v0-13 returns the brokers on the caller's listener, and topics by name or id. A missing
 * topic is created if both the client and `auto.create.topics.enable` allow it.
 *
 * A broker that is starting waits briefly for its metadata. If none arrives, it closes the
 * connection so that the client tries another broker, instead of reporting every topic as unknown.
 */
export const metadata = handler({
  api: apis.metadata,
  versions: [0, 13],
  operations: ["describeTopics", "autoCreateTopics"],
  async handle(request, context) {
    const { broker, caller } = context;
    await awaitBrokers(context);
    const { unreachableLeaderId = -1 } = request;
    if (unreachableLeaderId >= 0) await broker.awaitFencing(unreachableLeaderId);
    // The offset is read first, so that it never implies newer metadata than the response has.
    const { metadataOffset } = broker.metadata;
    let topics = await describeTopics(request, context);
    if (request.allowAutoTopicCreation) topics = await createMissing(topics, request, context);
    const registered = brokersOn(broker, caller.listener, { withFenced: true });
    const brokers = registered.filter(({ isFenced }) => !isFenced);
    return {
      brokers,
      clusterId: broker.metadata.clusterId,
      controllerId: adminBroker(brokers, broker.metadata.controllerId),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? authorizedOperationsOn(clusterResource, context)
        : operationsOmitted,
      topics,
      metadataOffset,
      activeControllerId: broker.metadata.controllerId,
      fencedBrokers: registered.filter(({ isFenced }) => isFenced),
    };
  },
});

/** The SDK also accepts fenced brokers, with which its health check explains an outage. */
async function awaitBrokers({ broker, caller, timers, login }: Context): Promise<void> {
  for (let waitedMs = 0; waitedMs <= metadataCatchUpMsMax; waitedMs += quickRetryMs) {
    if (brokersOn(broker, caller.listener, { withFenced: login.isSdk }).length > 0) return;
    await sleep(timers, quickRetryMs);
  }
  throw new ClosingError("This broker has no metadata yet");
}

/** The first version whose response may have a null topic name. Requests may omit it from v10. */
const nullNameSince = 12;

async function describeTopics(request: Request, context: MetadataContext) {
  const { broker, caller, version } = context;
  const toMissingTopic = ({ name, topicId, error, message }: MissingTopic) => ({
    // An entry with neither a name nor an id was passed on with the zero id.
    ...outcomeOf({ error: topicId === zeroUuid ? "INVALID_REQUEST" : error, message }),
    name: name ?? (version < nullNameSince ? "" : null),
    topicId: topicId ?? zeroUuid,
    partitions: [],
  });
  const toTopic = (topic: TopicState, live: ReadonlySet<number>) => ({
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    partitions: broker.metadata.partitionsOf(topic).map((each) => toPartition(each, live)),
    topicAuthorizedOperations: request.includeTopicAuthorizedOperations
      ? authorizedOperationsOn({ type: "topic", name: topic.name }, context)
      : operationsOmitted,
  });
  const topics = selectorsOf(request, version);
  const isCacheable = !request.includeTopicAuthorizedOperations;
  const format = { version, isSdk: context.login.isSdk };
  const encodingCost = (found: readonly TopicState[]) =>
    new TopicEncodings(format, liveBrokersOn(broker, caller.listener)).costOf(found);
  const query = isCacheable ? { topics, encodingCost } : { topics };
  const described = await broker.describeTopics(query, context, (found, pause) => {
    const live = liveBrokersOn(broker, caller.listener);
    const encodings = isCacheable ? new TopicEncodings(format, live) : null;
    return mapInSlices(found, pause, (topic): MetadataTopic => {
      if (isFailure<TopicState>(topic)) return toMissingTopic(topic);
      return encodings?.entryOf(topic, () => toTopic(topic, live)) ?? toTopic(topic, live);
    });
  });
  return orClose(described);
}

/**
 * Returns each requested topic once, or null for all topics (in v0, an empty list means all). An id
 * takes precedence over a name, because the Java client sends an empty name instead of null.
 */
function selectorsOf({ topics }: Request, version: number): readonly TopicSelector[] | null {
  if (topics === null || (version === 0 && topics.length === 0)) return null;
  const selectors = new Map<string, TopicSelector>();
  for (const { name, topicId } of topics) {
    if (name !== null && topicId === zeroUuid) selectors.set(name, { name, topicId: null });
    else selectors.set(topicId, { name: null, topicId });
  }
  return [...selectors.values()];
}

/** Creates as many missing topics as one request may, and describes the topics again. */
async function createMissing(topics: Topic[], request: Request, context: MetadataContext) {
  const unknown = errorCode("UNKNOWN_TOPIC_OR_PARTITION");
  const names = topics
    .filter((topic) => topic.errorCode === unknown)
    .slice(0, topicCreationsMax)
    .map(({ name }) => name ?? "");
  if (names.length === 0) return topics;
  const results = await context.broker.autoCreateTopics(names, context);
  const denials = new Map(names.map((name, index) => [name, resultAt(results, index)]));
  return (await describeTopics(request, context)).map((topic) => {
    const denial = topic.errorCode === unknown ? denials.get(topic.name ?? "") : null;
    return denial ? { ...topic, ...outcomeOf(denial) } : topic;
  });
}
