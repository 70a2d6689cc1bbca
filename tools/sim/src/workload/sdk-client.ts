import type { NodeId } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import type { ClientOptions } from "@sordini/client";
import { ClusterClient as Sdk, type Transport } from "@sordini/client/internal";
import {
  brokerAdminHandlers,
  clientHandlers,
  eventHandlers,
  groupHandlers,
  inspectionHandlers,
  lagHandlers,
  moveHandlers,
  quotaHandlers,
  schemaRegistryHandlers,
  transactionHandlers,
} from "@sordini/grpc-listener";
import {
  adminService,
  clientService,
  eventService,
  groupService,
  inspectionService,
  lagService,
  moveService,
  quotaService,
  schemaRegistryService,
  transactionService,
} from "@sordini/rpc";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { listenerName } from "../cluster/sim-node.ts";
import { inMemoryTransport, type Link } from "../network/in-memory-rpc.ts";
import { InMemoryServer } from "../network/in-memory-server.ts";
import { asKafka3 } from "../network/kafka3-view.ts";
import { simulatedSockets } from "../network/sdk-sockets.ts";
import type { SimProcess } from "../world/sim-process.ts";

/** The RPC server of each broker process. */
const servers = new WeakMap<Broker, InMemoryServer>();

interface SdkOptions extends Omit<ClientOptions, "bootstrap" | "clientId"> {
  /** Set if the workload needs nothing that Kafka 3 lacks. See `Shape.looksLikeKafka3`. */
  readonly worksWithKafka?: boolean;
}

/** Creates a real SDK client that runs in `process` and connects to the simulated brokers. */
export function createSdk(
  cluster: SimCluster,
  process: SimProcess,
  { worksWithKafka, ...options }: SdkOptions = {},
): Sdk {
  const transport = createTransport(cluster, process);
  const direct = simulatedSockets({
    network: cluster.network,
    process,
    endpointOf: (nodeId) => cluster.node(nodeId).kafkaEndpoint(),
  });
  const sockets = worksWithKafka && cluster.shape.looksLikeKafka3 ? asKafka3(direct) : direct;
  const rng = cluster.world.stream(`sdk ${process.nodeId}`);
  const bootstrap = cluster.brokerIds.map((id) => `node-${id}:${id}`);
  return new Sdk(
    { ...options, bootstrap },
    { clock: process, timers: process, rng, transport, sockets },
  );
}

/** Creates a gRPC transport to the brokers. `identify` runs on the broker when a call begins. */
export function createTransport(
  cluster: SimCluster,
  process: SimProcess,
  identify = (): ConnectionIdentity => plaintextIdentity,
): Transport {
  const link: Link = {
    connect: ({ to, onBroken }) =>
      cluster.network.connect({
        from: process,
        to: to.port,
        listenerRole: "broker",
        what: "rpc",
        onBroken,
      }),
  };
  return inMemoryTransport({
    link,
    identify,
    timers: process,
    serverAt: ({ port }) => serverOf(cluster, port),
  });
}

function serverOf(cluster: SimCluster, nodeId: NodeId): InMemoryServer | undefined {
  const { broker, process } = cluster.node(nodeId);
  if (broker === null || process === null) return undefined;
  const known = servers.get(broker);
  if (known !== undefined) return known;
  const server = new InMemoryServer();
  server.add(clientService, clientHandlers(broker.api, listenerName, process));
  server.add(groupService, groupHandlers(broker.api, listenerName));
  server.add(transactionService, transactionHandlers(broker.api, listenerName));
  server.add(inspectionService, inspectionHandlers(broker.api, listenerName));
  server.add(lagService, lagHandlers(broker.api, listenerName));
  server.add(eventService, eventHandlers(broker.api, listenerName));
  server.add(quotaService, quotaHandlers(broker.api, listenerName));
  server.add(schemaRegistryService, schemaRegistryHandlers(broker.api, listenerName));
  server.add(moveService, moveHandlers(broker.api, listenerName));
  server.add(adminService, brokerAdminHandlers(broker.api, listenerName));
  servers.set(broker, server);
  return server;
}
