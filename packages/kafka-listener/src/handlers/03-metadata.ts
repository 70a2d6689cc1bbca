import { errorCode, type Failure, failure, isFailure } from "@sordini/base";
import {
  type Pause,
  runInTimeSlices,
  type TopicDescription,
  type TopicState,
} from "@sordini/broker";
import { checkTopicName, isInternalTopic } from "@sordini/metadata";
import { apis, operationsNotAsked, type RequestOf, zeroUuid } from "@sordini/wire";
import { ClosingError } from "../connections/closing-error.ts";
import { metadataLookMs, startMsMax, topicCreationsMax } from "../limits.ts";
import { clusterOperations, topicOperations } from "../translate/operations.ts";
import { toPartition } from "../translate/partitions.ts";
import { adminBroker, liveOn, type NodePlace, placesOn } from "../translate/places.ts";
import { type Context, handler } from "./handler.ts";

type MetadataRequest = RequestOf<typeof apis.metadata>;
type Asked = NonNullable<MetadataRequest["topics"]>[number];

/**
 * Metadata v0-13: the brokers on the listener of whoever asks, and topics by name or id. A topic
 * that is named and missing is created, unless the client or `auto.create.topics.enable` says no.
 *
 * In v0 no topics at all mean all topics. A broker that starts waits a moment for its metadata, and
 * then closes the connection: it would have to deny every topic, and its client may know others.
 */
export const metadata = handler({
  api: apis.metadata,
  versions: [0, 13],
  async handle(request, context) {
    const { broker } = context;
    const asked = askedOf(request, context.version);
    let found = asked === null ? broker.metadata.topics() : await lookUpAll(asked, context);
    if (asked !== null && request.allowAutoTopicCreation && (await createMissing(found, context))) {
      found = await lookUpAll(asked, context);
    }
    const brokers = await awaitBrokers(context);
    return {
      brokers,
      clusterId: broker.metadata.clusterId,
      controllerId: adminBroker(brokers, broker.metadata.controllerId),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? clusterOperations
        : operationsNotAsked,
      topics: await describeAll(found, {
        ...context,
        operations: request.includeTopicAuthorizedOperations ? topicOperations : operationsNotAsked,
      }),
    };
  },
});

async function awaitBrokers({ broker, caller, timers }: Context): Promise<readonly NodePlace[]> {
  for (let waitedMs = 0; waitedMs <= startMsMax; waitedMs += metadataLookMs) {
    const brokers = placesOn(broker, caller.listener);
    if (brokers.length > 0) return brokers;
    await new Promise<void>((resolve) => timers.after(metadataLookMs, resolve));
  }
  throw new ClosingError("this broker has no metadata yet");
}

/**
 * Returns null for all topics. An id takes precedence over a name, because Java's clients send an
 * empty name instead of null with it.
 */
function askedOf({ topics }: MetadataRequest, version: number): readonly Asked[] | null {
  if (topics === null || (version === 0 && topics.length === 0)) return null;
  return topics.map((topic) => (topic.topicId === zeroUuid ? topic : { ...topic, name: null }));
}

/** A topic that there is not, as it was asked for. */
interface MissingTopic extends Asked, Failure {}

type Found = TopicState | MissingTopic;

/** Each once. */
async function lookUpAll(asked: readonly Asked[], context: Context): Promise<readonly Found[]> {
  const found = await inTurns(context, asked.length, async (pause) => {
    const byKey = new Map<string, Found>();
    for (const each of asked) {
      const key = each.name ?? each.topicId;
      if (!byKey.has(key)) byKey.set(key, lookUp(each, context));
      await pause();
    }
    return byKey;
  });
  return [...found.values()];
}

/** As many as may be created at once; true: there may be more topics now. */
async function createMissing(
  found: readonly Found[],
  { caller, topicCreator }: Context,
): Promise<boolean> {
  const missing: string[] = [];
  for (const topic of found) {
    if (missing.length === topicCreationsMax) break;
    if (!isFailure<TopicState>(topic) || topic.name === null) continue;
    if (topic.error === "UNKNOWN_TOPIC_OR_PARTITION") missing.push(topic.name);
  }
  if (missing.length > 0) await topicCreator.create(missing, caller);
  return missing.length > 0;
}

/** A request for much holds up nobody else. */
async function inTurns<T extends object>(
  { broker, caller }: Context,
  entries: number,
  work: (pause: Pause) => Promise<T>,
): Promise<T> {
  const done = await runInTimeSlices(broker.wide, { caller: caller.address, entries }, work);
  if (isFailure<T>(done)) throw new ClosingError(done.message);
  return done;
}

function lookUp({ name, topicId }: Asked, { broker }: Context): Found {
  const found =
    name === null
      ? lookUpId(topicId, broker)
      : (checkTopicName(name) ?? broker.metadata.topicState(name));
  return isFailure<TopicState>(found) ? { ...found, name, topicId } : found;
}

function lookUpId(topicId: string, { metadata }: Context["broker"]): TopicState | Failure {
  if (topicId === zeroUuid) return failure("INVALID_REQUEST", "a topic has a name or an id");
  const topic = metadata.topicById(topicId);
  return isFailure<TopicDescription>(topic) ? topic : metadata.topicState(topic.name);
}

/** A request may leave the name of a topic out two versions before an answer may. */
const namelessSince = 12;

type DescribeContext = Context & { readonly operations: number };

async function describeAll(found: readonly Found[], context: DescribeContext) {
  const { broker, caller, operations: topicAuthorizedOperations } = context;
  const live = liveOn(broker, caller.listener);
  const noName = context.version < namelessSince ? "" : null;
  const describe = (topic: Found) => {
    const { name, topicId } = topic;
    if (isFailure<TopicState>(topic)) {
      return { errorCode: errorCode(topic.error), name: name ?? noName, topicId, partitions: [] };
    }
    const partitions = broker.metadata.partitionsOf(topic).map((each) => toPartition(each, live));
    const isInternal = isInternalTopic(topic.name);
    return { errorCode: 0, name, topicId, isInternal, partitions, topicAuthorizedOperations };
  };
  const entries = found.reduce(
    (sum, topic) => sum + (isFailure<TopicState>(topic) ? 1 : topic.partitions.size),
    0,
  );
  return inTurns(context, entries, async (pause) => {
    const topics: ReturnType<typeof describe>[] = [];
    for (const topic of found) {
      topics.push(describe(topic));
      await pause();
    }
    return topics;
  });
}
