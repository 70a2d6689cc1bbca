import { apis } from "@sordini/wire";
import { createTopic, timeoutMs } from "../fixtures.ts";
import type { Scenario } from "../session.ts";
import { variationsOf } from "../variations/variations.ts";

// The node under test is the only broker, so no move can start. `npm run compat` runs Kafka's
// reassignment tool against a cluster.

/** Invalid targets, and a cancellation without a move. */
const refusedReassignments: Scenario = {
  name: "refused-reassignments",
  async run(session) {
    const { name } = await createTopic(session);
    const targets = {
      "an unknown broker": [1, 99],
      "a repeated broker": [1, 1],
      "no broker": [],
      "a cancellation": null,
    };
    for (const [label, replicas] of Object.entries(targets)) {
      const topics = [{ name, partitions: [{ partitionIndex: 0, replicas }] }];
      await session.compareVersions(apis.alterPartitionReassignments, label, { timeoutMs, topics });
      const fixedFactor = { timeoutMs, topics, allowReplicationFactorChange: false };
      const fixedLabel = `${label}, with a fixed replication factor`;
      await session.compare(apis.alterPartitionReassignments, fixedLabel, fixedFactor);
    }
    await session.compare(apis.listPartitionReassignments, "all partitions", { topics: null });
  },
};

export const reassignmentScenarios: readonly Scenario[] = [
  refusedReassignments,
  variationsOf(apis.alterPartitionReassignments, {
    except: ["timeoutMs"],
    async prepare(session) {
      const { name } = await createTopic(session);
      const topics = [{ name, partitions: [{ partitionIndex: 0, replicas: [1] }] }];
      return () => ({ request: { timeoutMs, topics } });
    },
  }),
  variationsOf(apis.listPartitionReassignments, {
    except: ["timeoutMs"],
    async prepare(session) {
      const { name } = await createTopic(session);
      return () => ({ request: { timeoutMs, topics: [{ name, partitionIndexes: [0] }] } });
    },
  }),
  variationsOf(apis.alterReplicaLogDirs, {
    async prepare(session) {
      const { name } = await createTopic(session);
      const { results } = await session.send(apis.describeLogDirs, { topics: [] });
      const path = results[0]?.logDir ?? "";
      return () => ({ request: { dirs: [{ path, topics: [{ name, partitions: [0] }] }] } });
    },
  }),
];
