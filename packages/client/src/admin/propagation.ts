import { readinessWaitMsMax } from "@sordini/base";
import { type Api, apis } from "@sordini/wire";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { sdkSoftware } from "../connection/broker-connection.ts";
import type { Address } from "../runtime/address.ts";
import { pause } from "../retries/waiting.ts";
import { settled } from "./items.ts";

type Context = Pick<LeadersContext, "runtime" | "brokers" | "wait">;

/** The body of a DescribeQuorum request. */
export const metadataLog = {
  topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }],
};

/** The longest time between two fetches of the metadata log by a healthy Kafka broker. */
const metadataFetchWaitMs = 500;
const pollIntervalMs = 40;

/**
 * A Kafka broker reports a metadata offset before it applies the changes of these APIs, so only a
 * later offset proves that it has them. An idle controller writes a record every 500 ms (KIP-835).
 */
const appliedLate: readonly Api[] = [
  apis.incrementalAlterConfigs,
  apis.createAcls,
  apis.deleteAcls,
  apis.alterUserScramCredentials,
];

/**
 * Waits until Kafka's brokers have applied every change that its controllers have committed. The
 * wait is bounded, and skips a broker that does not respond, because the change itself succeeded.
 */
export async function awaitPropagation(
  context: Context,
  api: Api,
  live: readonly Address[],
): Promise<void> {
  const { runtime, brokers } = context;
  const times = { isReadOnly: true, timeoutMs: brokers.surveyTimeoutMs };
  const quorum = await settled("quorum", brokers.request(apis.describeQuorum, metadataLog, times));
  const log = quorum.error === null ? quorum.value.topics[0]?.partitions[0] : undefined;
  // The caller may lack the permission, or the cluster may use ZooKeeper.
  if (log?.errorCode !== 0) return pause(runtime, metadataFetchWaitMs);
  const awaitBroker = async (address: Address): Promise<void> => {
    const endMs = runtime.clock.monotonicMs() + readinessWaitMsMax;
    let wantedOffset = log.highWatermark - 1;
    let needsLaterOffset = appliedLate.includes(api);
    while (runtime.clock.monotonicMs() < endMs) {
      const features = await settled("broker", fetchFeatures(context, address));
      if (features.error !== null) return;
      // The epoch of the features is the offset of the last metadata record that was applied.
      const offset = features.value.finalizedFeaturesEpoch;
      if (offset >= wantedOffset) {
        if (!needsLaterOffset) return;
        needsLaterOffset = false;
        wantedOffset = offset + 1;
      }
      await pause(runtime, pollIntervalMs);
    }
  };
  await Promise.all(live.map(awaitBroker));
}

/** Returns the running brokers. */
export function fetchLiveBrokers({ brokers, wait }: Context) {
  return brokers.fetchLive({ onFailed: wait?.failed.bind(wait) });
}

/** Returns a broker's current features (KIP-584), which `Capabilities` never refreshes. */
export function fetchFeatures({ brokers }: Context, address: Address) {
  const request = { api: apis.apiVersions, body: sdkSoftware, timeoutMs: brokers.surveyTimeoutMs };
  return brokers.connections.request(address, request);
}
