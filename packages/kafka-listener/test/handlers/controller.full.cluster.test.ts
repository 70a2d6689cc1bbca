import { readFileSync } from "node:fs";
import { errorCode } from "@sordini/base";
import { startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { expect, onTestFinished, test } from "vitest";
import { Conversation } from "../conversation.ts";

test("a controller listener serves exactly the APIs that it announces (KIP-919)", async () => {
  const settings = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": "true",
  };
  await using cluster = await startCluster({ brokers: 1, settings });
  const log = readFileSync(cluster.node(1).logFile, "utf8");
  const port = Number(/"listener":"CONTROLLER".*?"port":(\d+)/.exec(log)?.[1]);
  const controller = await Conversation.open(`127.0.0.1:${port}`);
  onTestFinished(() => controller.close());

  // A controller has only some of a broker's components, so each new key needs a request below.
  const { apiKeys } = await controller.send(apis.apiVersions, 0, {});
  expect(apiKeys.map(({ apiKey }) => apiKey).join()).toBe(
    "17,18,29,30,31,32,33,36,44,45,46,55,57,60,64,80,81",
  );
  const describe = (endpointType: number) =>
    controller.send(apis.describeCluster, 1, {
      endpointType,
      includeClusterAuthorizedOperations: true,
    });
  expect(await describe(2)).toMatchObject({
    endpointType: 2,
    controllerId: 1,
    brokers: [{ port }],
  });
  expect((await describe(1)).errorCode).toBe(errorCode("MISMATCHED_ENDPOINT_TYPE"));
  await expectConfigs(controller);
  await expectClusterChanges(controller);
  await expectAcls(controller);
  expect((await describe(2)).errorCode).toBe(errorCode("CLUSTER_AUTHORIZATION_FAILED"));
  const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
  expect((await controller.send(apis.describeQuorum, 2, { topics })).errorCode).toBe(0);
  await expect(controller.send(apis.metadata, 1, { topics: [] })).rejects.toThrow(
    /closed|ECONNRESET/,
  );
});

async function expectConfigs(controller: Conversation): Promise<void> {
  const config = { name: "log.retention.ms", value: "5000" };
  const configs = [{ ...config, configOperation: 0 }];
  const resources = [
    { resourceType: 4, resourceName: "", configs, configurationKeys: [config.name] },
  ];
  await controller.send(apis.alterConfigs, 2, { resources, validateOnly: true });
  await controller.send(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  const { results } = await controller.send(apis.describeConfigs, 4, { resources });
  expect(results).toMatchObject([{ configs: [config] }]);
}

async function expectClusterChanges(controller: Conversation): Promise<void> {
  const topics = [{ name: "none", partitions: [{ partitionIndex: 0, replicas: [1] }] }];
  const featureUpdates = [{ feature: "transaction.version", maxVersionLevel: 2 }];
  const voter = { clusterId: null, voterId: 9, voterDirectoryId: "Q".repeat(22) };
  const responses = await Promise.all([
    controller.send(apis.alterPartitionReassignments, 0, { topics }),
    controller.send(apis.listPartitionReassignments, 0, { topics: null }),
    controller.send(apis.updateFeatures, 2, { featureUpdates }),
    controller.send(apis.unregisterBroker, 0, { brokerId: 9 }),
    controller.send(apis.removeRaftVoter, 0, voter),
  ]);
  const errors = [errorCode("BROKER_ID_NOT_REGISTERED"), errorCode("VOTER_NOT_FOUND")];
  expect(responses.map((each) => each.errorCode)).toEqual([0, 0, 0, ...errors]);
}

/** Leaves the caller with only Describe on the cluster. */
async function expectAcls(controller: Conversation): Promise<void> {
  const allowDescribe = { operation: 8, permissionType: 3 };
  const filter = {
    ...allowDescribe,
    resourceTypeFilter: 4,
    resourceNameFilter: null,
    principalFilter: null,
    hostFilter: null,
  };
  const deleted = await controller.send(apis.deleteAcls, 3, { filters: [filter] });
  expect(deleted.filterResults).toMatchObject([{ errorCode: 0 }]);
  const acl = { ...allowDescribe, principal: "User:ANONYMOUS", host: "*" };
  const creations = [{ ...acl, resourceType: 4, resourceName: "kafka-cluster" }];
  await controller.send(apis.createAcls, 3, { creations });
  const { resources } = await controller.send(apis.describeAcls, 3, filter);
  expect(resources).toMatchObject([{ acls: [acl] }]);
}
