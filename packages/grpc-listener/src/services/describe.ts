import { type Endpoint, type Failure, isFailure } from "@sordini/base";
import {
  type BrokerApi,
  type Caller,
  type ClusterDescription,
  type ConfigReader,
  mapInSlices,
  type RequestContext,
} from "@sordini/broker";
import type { ConfigResource, DescribedConfig } from "@sordini/metadata";
import {
  type adminService,
  EncodedMessage,
  type ReceivedRequestOf,
  type ResponseOf,
  sordini,
} from "@sordini/rpc";
import { toResource } from "../translate/admin-commands.ts";
import { orThrow, requireDistinct, requireMetadata } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";

// The methods of AdminService that a broker serves from its own state.

/** Lists the brokers with their numbers of replicas and leaders, for `sordini cluster info`. */
export async function describeCluster(
  broker: BrokerApi,
  context: RequestContext,
): Promise<ResponseOf<typeof adminService.describeCluster>> {
  requireMetadata(broker);
  const counts = orThrow(await broker.countReplicas(null, context));
  const cluster = orThrow(await broker.describeCluster(null, context));
  return {
    ...cluster,
    brokers: cluster.brokers.map(({ nodeId, rack, hostId, fenced, mode, endpoints }) => {
      const endpoint = shownEndpoint(endpoints, cluster, context.caller);
      return { nodeId, rack, hostId, fenced, mode, ...endpoint, ...counts.get(nodeId) };
    }),
    // A partition without a leader is counted under the id -1.
    offlinePartitions: counts.get(-1)?.leaders ?? 0,
  };
}

type Endpoints = ClusterDescription["brokers"][number]["endpoints"];

/**
 * Returns a broker's endpoint on the caller's listener. For a delegated call that is the one
 * between brokers, so a listener for clients is preferred. Its address must identify the broker,
 * because the SDK sends further calls there. Some deployments advertise `localhost` everywhere.
 */
function shownEndpoint(endpoints: Endpoints, { brokers }: ClusterDescription, caller: Caller) {
  const called = endpoints.find(({ listener }) => listener === caller.listener);
  if (caller.delegatedFrom === undefined) return called;
  const isUnique = ({ host, port }: Endpoint): boolean =>
    brokers.filter((broker) =>
      broker.endpoints.some((each) => each.host === host && each.port === port),
    ).length === 1;
  return endpoints.find((endpoint) => endpoint !== called && isUnique(endpoint)) ?? called;
}

/** Describes the effective configs of each resource. */
export async function describeConfigs(
  broker: BrokerApi,
  request: ReceivedRequestOf<typeof adminService.describeConfigs>,
  context: RequestContext,
): Promise<EncodedMessage> {
  requireMetadata(broker);
  const resources = request.resources.map(toResource);
  requireDistinct(resources.map(({ type, name }) => `${type} ${JSON.stringify(name)}`));
  const parts = await broker.describeConfigs(resources, context, (readers, pause) =>
    mapInSlices(readers.entries(), pause, ([index, reader]) =>
      encodeConfigs(resources[index] as ConfigResource, reader),
    ),
  );
  return new EncodedMessage(orThrow(parts));
}

function encodeConfigs(resource: ConfigResource, reader: ConfigReader | Failure): Uint8Array {
  const configs = isFailure<ConfigReader>(reader) ? reader : reader.read();
  const entries = isFailure(configs) ? [] : configs.map(toEntry);
  const resources = [{ resource, entries, ...outcome(configs) }];
  return sordini.admin.v1.DescribeConfigsResponse.encode({ resources }).finish();
}

function toEntry({ isReadOnly, synonyms, ...entry }: DescribedConfig) {
  return { ...entry, readOnly: isReadOnly, synonyms: [...synonyms] };
}

/** Lists the replicas in each log directory of this broker, without those of deleted topics. */
export async function describeLogDirs(
  broker: BrokerApi,
  context: RequestContext,
): Promise<ResponseOf<typeof adminService.describeLogDirs>> {
  requireMetadata(broker);
  const directories = orThrow(await broker.describeLogDirs(null, context));
  return {
    logDirs: directories.map(({ path, isOnline, space, logs }) => ({
      path,
      online: isOnline,
      ...space,
      replicas: logs.flatMap(({ topicId, partition, sizeBytes }) => {
        const topic = broker.metadata.topicName(topicId);
        return topic === undefined ? [] : [{ topic, partition, sizeBytes }];
      }),
    })),
  };
}
