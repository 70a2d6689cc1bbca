import { readinessWaitMsMax } from "@sordini/base";
import { apis, sdkSoftwareName } from "@sordini/wire";
import { Backoff } from "../backoff.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { sdkSoftwareVersion } from "../connection/broker-connection.ts";
import { attemptTimeoutMsMax, surveyCallMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { pause } from "../waiting.ts";
import { settled } from "./items.ts";

type Context = Pick<LeadersContext, "runtime" | "brokers" | "wait">;

/** The body of a DescribeQuorum request. */
export const metadataLog = {
  topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }],
};

/** The longest time between two fetches of the metadata log by a healthy Kafka broker. */
const metadataFetchWaitMs = 500;

/**
 * Waits until Kafka's brokers have applied every change that its controllers have committed. The
 * wait is bounded, and skips a broker that does not respond, because the change itself succeeded.
 */
export async function awaitPropagation(context: Context, live: readonly Address[]): Promise<void> {
  const { runtime, brokers } = context;
  const times = { attemptMs: surveyCallMs, timeoutMs: surveyCallMs };
  const quorum = await settled("quorum", brokers.request(apis.describeQuorum, metadataLog, times));
  const log = quorum.error === null ? quorum.value.topics[0]?.partitions[0] : undefined;
  // The caller may lack the permission, or the cluster may use ZooKeeper.
  if (log?.errorCode !== 0) return pause(runtime, metadataFetchWaitMs);
  const awaitBroker = async (address: Address): Promise<void> => {
    const backoff = new Backoff({ runtime }, readinessWaitMsMax);
    while (!backoff.isExpired) {
      const features = await settled("broker", fetchFeatures(context, address));
      if (features.error !== null) return;
      // The epoch of the features is the offset of the last metadata record that was applied.
      if (features.value.finalizedFeaturesEpoch >= log.highWatermark - 1) return;
      await backoff.pause();
    }
  };
  await Promise.all(live.map(awaitBroker));
}

/** Returns the running brokers, and lets later requests use them. */
export async function fetchLiveBrokers({ brokers, wait }: Context) {
  const options = { attemptMs: attemptTimeoutMsMax, onFailed: wait?.failed.bind(wait) };
  const response = await brokers.request(apis.metadata, { topics: [] }, options);
  brokers.setBrokers(response.brokers);
  return response.brokers;
}

/** Returns a broker's current features (KIP-584), which `Capabilities` never refreshes. */
export function fetchFeatures({ brokers }: Context, address: Address) {
  const body = { clientSoftwareName: sdkSoftwareName, clientSoftwareVersion: sdkSoftwareVersion };
  const request = { api: apis.apiVersions, body, timeoutMs: surveyCallMs };
  return brokers.connections.request(address, request);
}
