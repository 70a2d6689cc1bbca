import { type Api, apis } from "@sordini/wire";
import { timeoutMs, unknownId } from "../fixtures.ts";
import type { Request } from "../session.ts";
import { variationsOf } from "./variations.ts";

/** No variation produces the id 1, so none of these requests removes the node under test. */
const unknownNodeId = 99;

/** Field variations of the APIs that describe and change the cluster. */
export const clusterVariations = [
  variationsOf(apis.apiVersions, {
    // Any other name is as valid as the template's.
    except: ["clientSoftwareName = unknown", "clientSoftwareVersion = unknown"],
    prepare: async () => () => ({
      request: { clientSoftwareName: "diff", clientSoftwareVersion: "1.0" },
    }),
  }),
  variationsOf(apis.apiVersions, {
    name: "expected-node",
    // The template above varies these fields.
    except: ["clientSoftware"],
    async prepare(session) {
      const { clusterId } = await session.send(apis.metadata, { topics: [] });
      const software = { clientSoftwareName: "diff", clientSoftwareVersion: "1.0" };
      return () => ({ request: { ...software, clusterId, nodeId: 1 } });
    },
  }),
  stateless(apis.describeCluster, { includeClusterAuthorizedOperations: false }),
  stateless(apis.describeQuorum, {
    topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }],
  }),
  stateless(apis.updateFeatures, {
    featureUpdates: [{ feature: "no.such.feature", maxVersionLevel: 1 }],
  }),
  stateless(apis.unregisterBroker, { brokerId: unknownNodeId }),
  stateless(apis.removeRaftVoter, {
    clusterId: null,
    voterId: unknownNodeId,
    voterDirectoryId: unknownId,
  }),
  // The wrong cluster id keeps the controller from waiting for a voter that does not exist.
  variationsOf(apis.addRaftVoter, {
    except: ["timeoutMs", "clusterId = null"],
    prepare: async () => () => ({
      request: {
        clusterId: "another-cluster",
        timeoutMs,
        voterId: unknownNodeId,
        voterDirectoryId: unknownId,
        listeners: [{ name: "CONTROLLER", host: "127.0.0.1", port: 1 }],
      },
    }),
  }),
];

function stateless<A extends Api>(api: A, request: Request<A>) {
  return variationsOf(api, { except: ["timeoutMs"], prepare: async () => () => ({ request }) });
}
