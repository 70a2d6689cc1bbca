import { type Failure, failure } from "@sordini/base";
import { scheduledRecordsTopic } from "@sordini/metadata";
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

/** Refuses the internal topics in which a transaction marker would bypass the coordinator. */
export function checkTransactionTopic(topic: string | undefined): Failure | null {
  if (topic !== transactionStateTopic && topic !== scheduledRecordsTopic) return null;
  const message = `The internal topic ${topic} cannot be part of a transaction`;
  return failure("INVALID_TOPIC_EXCEPTION", message);
}
