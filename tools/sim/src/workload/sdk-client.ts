import type { ClientOptions } from "@sordini/client";
import { ClusterClient as Sdk } from "@sordini/client/internal";
import { sessionMs } from "../cluster/shape.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { asKafka3 } from "../network/kafka3-view.ts";
import { simulatedSockets } from "../network/sdk-sockets.ts";
import type { SimProcess } from "../world/sim-process.ts";

interface SdkOptions extends Omit<ClientOptions, "bootstrap" | "clientId"> {
  /** Set if the workload needs nothing that Kafka 3 lacks. See `Shape.looksLikeKafka3`. */
  readonly worksWithKafka?: boolean;
  /** Receives the lines that a real client would print on stderr. */
  readonly printWarning?: (line: string) => void;
}

/** Creates a real SDK client that runs in `process` and connects to the simulated brokers. */
export function createSdk(
  cluster: SimCluster,
  process: SimProcess,
  { worksWithKafka, printWarning, ...options }: SdkOptions = {},
): Sdk {
  const direct = simulatedSockets({
    network: cluster.network,
    process,
    endpointOf: (nodeId) => cluster.node(nodeId).kafkaEndpoint(),
  });
  const sockets =
    worksWithKafka && cluster.shape.looksLikeKafka3 ? asKafka3(direct, sessionMs) : direct;
  const rng = cluster.world.stream(`sdk ${process.nodeId}`);
  const bootstrap = cluster.brokerIds.map((id) => `node-${id}:${id}`);
  const runtime = { clock: process, timers: process, rng, sockets };
  return new Sdk({ ...options, bootstrap }, printWarning ? { ...runtime, printWarning } : runtime);
}
