import type { Api } from "./api.ts";
import { produce } from "./messages/00-produce.ts";
import { fetch } from "./messages/01-fetch.ts";
import { listOffsets } from "./messages/02-list-offsets.ts";
import { metadata } from "./messages/03-metadata.ts";
import { offsetCommit } from "./messages/08-offset-commit.ts";
import { offsetFetch } from "./messages/09-offset-fetch.ts";
import { findCoordinator } from "./messages/10-find-coordinator.ts";
import { joinGroup } from "./messages/11-join-group.ts";
import { heartbeat } from "./messages/12-heartbeat.ts";
import { leaveGroup } from "./messages/13-leave-group.ts";
import { syncGroup } from "./messages/14-sync-group.ts";
import { describeGroups } from "./messages/15-describe-groups.ts";
import { listGroups } from "./messages/16-list-groups.ts";
import { apiVersions } from "./messages/18-api-versions.ts";
import { createTopics } from "./messages/19-create-topics.ts";
import { deleteTopics } from "./messages/20-delete-topics.ts";
import { deleteRecords } from "./messages/21-delete-records.ts";
import { initProducerId } from "./messages/22-init-producer-id.ts";
import { offsetForLeaderEpoch } from "./messages/23-offset-for-leader-epoch.ts";
import { describeConfigs } from "./messages/32-describe-configs.ts";
import { alterConfigs } from "./messages/33-alter-configs.ts";
import { describeLogDirs } from "./messages/35-describe-log-dirs.ts";
import { createPartitions } from "./messages/37-create-partitions.ts";
import { deleteGroups } from "./messages/42-delete-groups.ts";
import { electLeaders } from "./messages/43-elect-leaders.ts";
import { incrementalAlterConfigs } from "./messages/44-incremental-alter-configs.ts";
import { offsetDelete } from "./messages/47-offset-delete.ts";
import { describeQuorum } from "./messages/55-describe-quorum.ts";
import { updateFeatures } from "./messages/57-update-features.ts";
import { describeCluster } from "./messages/60-describe-cluster.ts";
import { describeProducers } from "./messages/61-describe-producers.ts";
import { unregisterBroker } from "./messages/64-unregister-broker.ts";
import { consumerGroupHeartbeat } from "./messages/68-consumer-group-heartbeat.ts";
import { consumerGroupDescribe } from "./messages/69-consumer-group-describe.ts";
import { listConfigResources } from "./messages/74-list-config-resources.ts";
import { describeTopicPartitions } from "./messages/75-describe-topic-partitions.ts";
import { addRaftVoter } from "./messages/80-add-raft-voter.ts";
import { removeRaftVoter } from "./messages/81-remove-raft-voter.ts";

/** All APIs that have schemas. */
export const apis = {
  produce,
  fetch,
  listOffsets,
  metadata,
  offsetCommit,
  offsetFetch,
  findCoordinator,
  joinGroup,
  heartbeat,
  leaveGroup,
  syncGroup,
  describeGroups,
  listGroups,
  apiVersions,
  createTopics,
  deleteTopics,
  deleteRecords,
  initProducerId,
  offsetForLeaderEpoch,
  describeConfigs,
  alterConfigs,
  describeLogDirs,
  createPartitions,
  deleteGroups,
  electLeaders,
  incrementalAlterConfigs,
  offsetDelete,
  describeQuorum,
  updateFeatures,
  describeCluster,
  describeProducers,
  unregisterBroker,
  consumerGroupHeartbeat,
  consumerGroupDescribe,
  listConfigResources,
  describeTopicPartitions,
  addRaftVoter,
  removeRaftVoter,
} as const;

/** The APIs by the API key in the request header. */
export const apiByKey: ReadonlyMap<number, Api> = new Map(
  Object.values(apis).map((api) => [api.key, api]),
);
