import { InvariantViolation, type NodeView, type StateChecker } from "./cluster-view.ts";

const topicsByBudget = {
  groupMemberBytes: "__consumer_offsets",
  groupOffsetBytes: "__consumer_offsets",
  transactionalIdBytes: "__transaction_state",
  openTransactions: "__transaction_state",
  scheduledBytes: "__scheduled_records",
  schemaBytes: "_schemas",
};

/** A leak lasts, so a sample of the events finds it. */
const eventsPerCheck = 101;

/** Checks that a broker charges no principal for the state of another coordinator (I84). */
export class BudgetChecker implements StateChecker {
  readonly name = "BudgetChecker";
  #events = 0;

  afterEvent({ nodeId, broker }: NodeView): void {
    if (broker === null || ++this.#events % eventsPerCheck !== 0) return;
    for (const [budget, topic] of Object.entries(topicsByBudget)) {
      const used = broker.statistics.budgets[budget]?.used ?? 0;
      if (used === 0) continue;
      const replicas = [...broker.replicas].filter(({ name }) => name.startsWith(`${topic}-`));
      if (replicas.some(({ replica, isBusy }) => isBusy || replica.role === "leader")) continue;
      const text = `n${nodeId} uses ${used} of ${budget}, but leads no partition of ${topic}`;
      throw new InvariantViolation("I84", text);
    }
  }
}
