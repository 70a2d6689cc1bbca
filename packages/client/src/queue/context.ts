import type { LeadersContext } from "../cluster/leader-calls.ts";
import type { Preparations } from "../preparation/preparations.ts";
import type { Admin } from "../types/admin.ts";
import type { Producer, ProducerOptions } from "../types/producer.ts";
import type { TopicDefinition } from "../types/topic.ts";

/** One queue, and the parts of its client that it uses. */
export interface QueueContext extends LeadersContext {
  readonly topic: TopicDefinition;
  readonly group: string;
  readonly preparations: Preparations;
  readonly admin: Admin;
  /** Creates a producer, even while the client closes, because running jobs may still fail. */
  readonly newProducer: (options: ProducerOptions) => Producer;
}
