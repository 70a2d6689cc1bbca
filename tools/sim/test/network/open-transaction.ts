import { anonymousPrincipal, type Failure, isFailure, type NodeId } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { BrokerApi } from "@sordini/broker";
import { listenerName } from "../../src/cluster/sim-node.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import type { SmallCluster } from "../cluster/small-cluster.ts";

export interface OpenTransaction {
  /** The transaction's coordinator. */
  readonly node: NodeId;
  readonly transactionalId: string;
  readonly producer: ProducerIdentity;
}

const transactionalId = "fuzzed";
const attemptsMax = 20;
const caller = {
  address: "10.0.0.2:1",
  listener: listenerName,
  clientId: "",
  principal: anonymousPrincipal,
};
const call = { caller, timeoutMs: 2_000 };

/** Begins a real transaction, so that fuzzed requests get past the checks of their identity. */
export async function openTransaction(small: SmallCluster): Promise<OpenTransaction> {
  const { nodeId: node } = await retried(small, 1, (api) =>
    api.findCoordinator({ type: "transaction", key: transactionalId }, call),
  );
  const init = { transactionalId, transactionTimeoutMs: 600_000, known: null, hasSession: true };
  const producer = await retried(small, node, (api) => api.initTransactions(init, call));
  const partitions = [{ topic: permanentTopic, partition: 0 }];
  await retried(small, node, (api) =>
    api.addPartitionsToTransaction({ transactionalId, ...producer, partitions }, call),
  );
  return { node, transactionalId, producer };
}

/** Repeats a request while the coordinator's topic is being created and loaded. */
async function retried<T extends object>(
  small: SmallCluster,
  node: NodeId,
  send: (api: BrokerApi) => Promise<T | Failure>,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    const results: (T | Failure)[] = [];
    small.cluster.node(node).process?.run(() => {
      void send(small.cluster.brokerAt(node)?.api as BrokerApi).then((each) => results.push(each));
    });
    await small.until(() => results.length > 0);
    const result = results[0] as T | Failure;
    if (!isFailure<T>(result)) return result;
    if (attempt === attemptsMax) throw new Error(`${result.error}: ${result.message}`);
    await small.pass(100);
  }
}
