import type { Admin } from "@sordini/client";

/** Describes the cluster, and marks the brokers that are down although no controller says so. */
export async function readClusterState(admin: Admin) {
  const cluster = await admin.describeCluster();
  const unreachable = await admin.findUnreachableBrokers(cluster);
  const brokers = cluster.brokers.map((broker) => {
    const isUnreachable = unreachable.includes(broker.nodeId);
    return { ...broker, isUnreachable, isUp: !broker.fenced && !isUnreachable };
  });
  return { ...cluster, brokers };
}
