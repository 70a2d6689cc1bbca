import type { BrokerReport, DirectoryFacts } from "@sordini/model/health";
import type { DirectoryDescription } from "../api.ts";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { type HealthScope, sampleItems } from "../ports/health-source.ts";
import { transactionOverdueMs } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";

export interface CoreFactsOptions {
  readonly clock: ClusterClock;
  readonly view: ClusterView;
  readonly partitions: Iterable<Partition>;
  readonly describeDirectories: () => Promise<readonly DirectoryDescription[]>;
}

/** Describes what every broker has: its clock, its disks and its logs. */
export async function coreFacts(core: CoreFactsOptions, scope: HealthScope): Promise<BrokerReport> {
  const { clock, view } = core;
  const directories = await core.describeDirectories();
  const partitions = [...core.partitions];
  const idleMsMax = view.setting("transaction.max.timeout.ms") + transactionOverdueMs;
  const idleSinceMs = clock.monotonicMs() - idleMsMax;
  const replicas = (matches: (partition: Partition) => boolean) =>
    sampleItems(
      scope,
      partitions,
      (each) => matches(each) && { topic: each.topicName, text: each.name },
    );
  return {
    wrongClocks: clock.wrongClocks,
    directories: directories.map(toDirectoryFacts),
    offlineReplicas: await replicas(({ logError }) => logError !== null),
    corruptReplicas: await replicas(
      ({ logError, log }) => logError === null && log?.integrity.corruptRanges[0] !== undefined,
    ),
    hangingTransactions: await sampleItems(scope, partitions, (partition) => {
      const { name, topicName: topic } = partition;
      const start = hangingTransactionStart(partition, idleSinceMs);
      return start !== null && { topic, text: `${name} (start offset ${start})` };
    }),
  };
}

/**
 * Returns the first offset of a leader's oldest transaction if its producer has been idle since
 * `idleSinceMs`. That is a time of the broker's clock, because producers may use any timestamps.
 */
function hangingTransactionStart({ replica, producers }: Partition, idleSinceMs: number) {
  const oldest = replica.role === "leader" ? producers?.table?.oldestTransaction() : undefined;
  return oldest !== undefined && oldest.lastAppendMs <= idleSinceMs ? oldest.firstOffset : null;
}

function toDirectoryFacts({ path, outage, space }: DirectoryDescription): DirectoryFacts {
  const state = outage === "exhausted" ? "full" : (outage ?? "online");
  return { path, state, totalBytes: 0, usableBytes: 0, ...space };
}
