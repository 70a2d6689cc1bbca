import { type Failure, failure } from "@sordini/base";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { InternalTopicSpec } from "../coordinator/internal-topic.ts";

/** The topic that stores transactions. The leader of an id's partition is its coordinator. */
export const transactionStateTopic = "__transaction_state";

/** Describes `__transaction_state` to the coordinator runtime. */
export function transactionStateTopicSpec(view: ClusterView): InternalTopicSpec {
  return {
    name: transactionStateTopic,
    replicationFactorSetting: "transaction.state.log.replication.factor",
    settings: () => ({
      partitions: view.setting("transaction.state.log.num.partitions"),
      replicationFactor: view.setting("transaction.state.log.replication.factor"),
      minIsr: view.setting("transaction.state.log.min.isr"),
      segmentBytes: view.setting("transaction.state.log.segment.bytes"),
    }),
  };
}

/** The error for an attempt to make `__transaction_state` part of a transaction. */
export function stateTopicInTransaction(): Failure {
  const message = `The internal topic ${transactionStateTopic} cannot be part of a transaction`;
  return failure("INVALID_TOPIC_EXCEPTION", message);
}
