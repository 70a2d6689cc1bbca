import type { BrokerCore } from "@sordini/broker/feature";
import type { JobRetention } from "./job-retention.ts";
import type { Jobs } from "./jobs/jobs.ts";
import type { PartitionLeaders } from "./queue-ports.ts";
import type { Scheduler } from "./scheduler/scheduler.ts";
import type { SharePath } from "./share/share-path.ts";

/** The components that the operations of queues use. */
export interface QueueCore extends BrokerCore {
  readonly jobs: Jobs;
  readonly retention: JobRetention;
  readonly share: SharePath;
  readonly queueCalls: PartitionLeaders;
  readonly scheduler: Scheduler;
}
