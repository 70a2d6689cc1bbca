import { assert, type NodeId } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import type { AcksOneResponse } from "../checkers/cluster-view.ts";

/** Calls `observer` just before the broker acknowledges a batch of any client with `acks=1`. */
export function observeAcksOne(
  broker: Broker,
  nodeId: NodeId,
  observer: (response: AcksOneResponse, broker: Broker) => void,
): void {
  const { produce } = broker.api;
  const observed = (...[request, ...rest]: Parameters<typeof produce>) => {
    if (request.acks !== 1) return produce(request, ...rest);
    const onResult: typeof request.onResult = (index, result) => {
      const ref = request.partitions[index];
      assert(ref !== undefined, "a result must belong to a partition of the request");
      if (!("error" in result)) {
        const { topicId, partition } = ref;
        observer({ nodeId, topicId, partition, baseOffset: result.baseOffset }, broker);
      }
      request.onResult(index, result);
    };
    return produce({ ...request, onResult }, ...rest);
  };
  Object.assign(broker.api, { produce: observed });
}
