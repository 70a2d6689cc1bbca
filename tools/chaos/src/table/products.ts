import { createCluster, freePorts } from "@sordini/testing";
import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import { startApacheKafka } from "@sordini/toolkit/apache-kafka";
import { kafkaClassPath } from "@sordini/toolkit/java";
import type { Machine } from "../disks/machine.ts";
import type { Network } from "../network/network.ts";

export const products = ["sordini", "kafka"] as const;
export type Product = (typeof products)[number];

/** Three nodes that are both broker and controller. */
export interface ProductCluster {
  readonly nodes: readonly Machine[];
  readonly addresses: ReadonlyMap<number, Address>;
}

export interface ProductOptions {
  readonly launcher: readonly string[];
  /** If it is given, the nodes reach each other through its proxies. */
  readonly network: Network | null;
  /** Disposing of it stops the nodes and deletes their data. */
  readonly stack: AsyncDisposableStack;
}

const nodeCount = 3;
const host = "127.0.0.1";
/** Retention is checked often, so that a check falls within a clock fault. */
const settings = { "min.insync.replicas": "2", "log.retention.check.interval.ms": "1000" };

/** Starts a new cluster with the product's default timeouts, and resolves once it is serving. */
export function startProduct(product: Product, options: ProductOptions): Promise<ProductCluster> {
  return product === "kafka" ? startKafka(options) : startSordini(options);
}

async function startSordini({ launcher, network, stack }: ProductOptions): Promise<ProductCluster> {
  const proxy = network === null ? {} : { proxy: network.createProxy };
  const cluster = stack.use(
    await createCluster({ brokers: nodeCount, settings, launcher, ...proxy }),
  );
  const { nodes } = cluster;
  network?.serve(cluster);
  await Promise.all(nodes.map((node) => node.start()));
  const addresses = new Map(
    nodes.map(({ nodeId, address }) => [nodeId, { host, port: Number(address.split(":")[1]) }]),
  );
  return { nodes, addresses };
}

async function startKafka({ launcher, network, stack }: ProductOptions): Promise<ProductCluster> {
  const ports = await freePorts(2 * nodeCount);
  const voters = ports.slice(nodeCount).map((port, index) => `${index + 1}@${host}:${port}`);
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount,
    launcher,
    // The first flag shortens a start. The proxies can only identify the source of IPv4 sockets.
    javaFlags: ["-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv4Stack=true"],
    settings: { ...settings, "log.initial.task.delay.ms": "1000" },
    nodeSettings: (nodeId) =>
      network === null
        ? {}
        : {
            "advertised.listeners": `PLAINTEXT://${host}:${ports[nodeId - 1]}`,
            "controller.quorum.voters": voters.join(","),
          },
    async onSpawned(nodes, targetPorts) {
      if (network === null) return;
      network.serve({ nodes });
      for (const [index, targetPort] of targetPorts.entries()) {
        const nodeId = (index % nodeCount) + 1;
        const proxy = network.createProxy({ nodeId, port: ports[index] as number, targetPort });
        await proxy.open();
        stack.defer(() => proxy.close());
      }
    },
  });
  const { nodes } = stack.use(kafka);
  for (const node of nodes) stack.defer(() => node.kill());
  return { nodes, addresses: new Map(nodes.map(({ nodeId, address }) => [nodeId, address])) };
}
