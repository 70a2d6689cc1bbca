import type { Brokers } from "../../cluster/brokers.ts";
import type { Runtime } from "../../runtime/runtime.ts";
import type { Admin } from "../../types/admin.ts";
import type { AdminCalls } from "../calls.ts";

/** The dependencies of the calls that move replicas. */
export interface MoveContext {
  readonly runtime: Runtime;
  readonly brokers: Brokers;
  readonly calls: AdminCalls;
  readonly admin: Pick<
    Admin,
    "describeCluster" | "describeQuorum" | "listTopics" | "removeQuorumVoter" | "unregisterBroker"
  >;
}
