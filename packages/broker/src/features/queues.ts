import type { BrokerOptions } from "../broker-options.ts";
import type { Components } from "../components.ts";
import type { BrokerFeature } from "../feature.ts";
import { queueOperations } from "../requests/broker-api.ts";
import { operationSet } from "../requests/operation.ts";
import { Scheduler } from "../scheduler/scheduler.ts";
import { QueueCalls } from "../share/queue-calls.ts";
import { SharePath } from "../share/share-path.ts";
import { inspectQueues, queueFacts } from "./queue-facts.ts";

/** Creates the feature with share groups and delayed records. The metrics read its `scheduler`. */
export function createQueues(
  options: BrokerOptions,
  core: Components,
): BrokerFeature & { readonly scheduler: Scheduler } {
  const queueCalls = new QueueCalls({ ...core, produce: core.produce.path });
  const ports = { ...options, ...core, leaders: queueCalls };
  const scheduler = new Scheduler(ports);
  const share = new SharePath({ ...ports, store: queueCalls });
  return {
    scheduler,
    operations: operationSet(queueOperations, { ...core, share, scheduler, queueCalls }),
    peerCalls: queueCalls.peerCalls,
    healthFacts: (scope) => queueFacts({ ...core, scheduler }, scope),
    clusterHealthFacts: async (scope) => ({ queues: await inspectQueues(core, scope) }),
    onLeader: (leader) => scheduler.onLeader(leader),
    onMetadata: () => scheduler.onMetadata(),
    stop: () => scheduler.stop(),
  };
}
