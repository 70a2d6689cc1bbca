import { apis } from "@sordini/wire";
import {
  awaitMetadata,
  commitRequest,
  consumerJoinRequest,
  createEmptyGroup,
  createFilledTopic,
  joinRequest,
  nonMember,
  offsetFetchRequest,
  resourceTypes,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import {
  createQueue,
  groupConfigRequest,
  joinQueue,
  type Queue,
  resetRequest,
  shareJoinRequest,
  shareOffsetsRequest,
} from "../share-fixtures.ts";

/** The membership of share groups, and their administration in each state. */
export const shareGroups: Scenario = {
  name: "share-groups",
  async run(session) {
    const api = apis.shareGroupHeartbeat;
    const topic = await createFilledTopic(session);
    await awaitMetadata(session);
    const queue = await createQueue(session, topic);
    const member = await joinQueue(session, queue);
    await session.compare(api, "unchanged", member);
    await session.compare(api, "higher epoch", { ...member, memberEpoch: member.memberEpoch + 1 });
    await session.compare(api, "rejoin", shareJoinRequest(queue));
    await compareAdministration(session, queue, "with a member");
    await session.compare(api, "new topics", { ...member, subscribedTopicNames: ["missing"] });
    await session.compare(api, "previous epoch", member);
    await session.compare(api, "leave", { ...member, memberEpoch: -1 });
    await session.compare(api, "after leaving", member);
    await compareOtherProtocols(session, queue);
    await compareAdministration(session, queue, "empty");
    await compareAdministration(session, queue, "deleted");
    const classic = { groupId: await createEmptyGroup(session, topic), topic };
    await session.compare(api, "classic group", shareJoinRequest(classic));
    await compareAdministration(session, classic, "classic group");
    const groupId = session.names.create("group");
    await session.compare(api, "new group", shareJoinRequest({ groupId, topic }));
  },
};

async function compareAdministration(session: Session, queue: Queue, label: string) {
  const { groupId, topic } = queue;
  const describe = { groupIds: [groupId], includeAuthorizedOperations: true };
  await session.compare(apis.listGroups, label, { typesFilter: ["share"] });
  await session.compare(apis.shareGroupDescribe, label, describe);
  await session.compare(apis.describeShareGroupOffsets, label, shareOffsetsRequest(queue));
  const topics = [{ topicName: topic.name }];
  await session.compare(apis.deleteShareGroupOffsets, label, { groupId, topics });
  await session.compare(apis.alterShareGroupOffsets, label, resetRequest(queue, 2));
  await session.compare(apis.deleteGroups, label, { groupsNames: [groupId] });
}

async function compareOtherProtocols(session: Session, { groupId, topic }: Queue) {
  const label = "share group";
  const describe = { groupIds: [groupId], includeAuthorizedOperations: false };
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
  await session.compare(apis.consumerGroupHeartbeat, label, consumerJoinRequest(groupId, topic));
  await session.compare(apis.joinGroup, label, joinRequest(groupId, topic));
  await session.compare(apis.heartbeat, label, { groupId, memberId: "a", generationId: 1 });
  await session.compare(apis.offsetCommit, label, commitRequest(nonMember(groupId), topic));
  await session.compare(apis.offsetFetch, label, offsetFetchRequest(groupId, topic));
  await session.compare(apis.offsetDelete, label, { groupId, topics });
  await session.compare(apis.describeGroups, label, { groups: [groupId] });
  await session.compare(apis.consumerGroupDescribe, label, describe);
  await session.compareVersions(apis.listGroups, label, {});
}

const configValues = {
  "share.record.lock.duration.ms": ["999", "1000", "60000", "60001"],
  "share.delivery.count.limit": ["0", "1", "2", "10", "11"],
  "share.partition.max.record.locks": ["99", "100", "4000", "4001"],
  "share.auto.offset.reset": ["earliest", "none", "by_duration:PT1H", "by_duration:1h"],
  "share.isolation.level": ["read_committed", "committed"],
  "share.renew.acknowledge.enable": ["false", "no"],
  "share.session.timeout.ms": ["60000", "60001"],
  "share.heartbeat.interval.ms": ["15000", "15001"],
  "errors.deadletterqueue.topic.name": ["dlq.jobs", "jobs", "__jobs", ""],
  "errors.deadletterqueue.copy.record.enable": ["true", "yes"],
};

/** The defaults and the bounds of a share group's configs. */
export const shareConfigs: Scenario = {
  name: "share-configs",
  async run(session) {
    const resourceName = session.names.create("group");
    const configurationKeys = Object.keys(configValues);
    const resources = [{ resourceType: resourceTypes.group, resourceName, configurationKeys }];
    await session.compare(apis.describeConfigs, "share group", { resources });
    for (const [key, values] of Object.entries(configValues)) {
      for (const value of values) {
        const request = groupConfigRequest(resourceName, { [key]: value });
        const label = `${key}=${value}`;
        await session.compare(apis.incrementalAlterConfigs, label, {
          ...request,
          validateOnly: true,
        });
      }
    }
  },
};
