import type { Endpoint } from "../endpoint.ts";
import { appEndpoints } from "./apps.ts";
import { backupEndpoints } from "./backups.ts";
import { clusterEndpoints } from "./cluster.ts";
import { eventEndpoints } from "./events.ts";
import { historyEndpoints } from "./history.ts";
import { jobEndpoints } from "./jobs.ts";
import { moveEndpoints } from "./moves.ts";
import { overviewEndpoints } from "./overview.ts";
import { groupEndpoints } from "./groups.ts";
import { messagesEndpoints } from "./messages.ts";
import { queueEndpoints } from "./queues.ts";
import { schemaEndpoints } from "./schemas.ts";
import { securityEndpoints } from "./security.ts";
import { shellEndpoints } from "./shell.ts";
import { topicEndpoints } from "./topics.ts";

/** Every endpoint by its name. The endpoint "topics.list" is defined in `topics.ts`, and so on. */
export const endpoints = {
  ...messagesEndpoints,
  ...shellEndpoints,
  ...overviewEndpoints,
  ...historyEndpoints,
  ...topicEndpoints,
  ...groupEndpoints,
  ...queueEndpoints,
  ...jobEndpoints,
  ...appEndpoints,
  ...clusterEndpoints,
  ...backupEndpoints,
  ...eventEndpoints,
  ...moveEndpoints,
  ...schemaEndpoints,
  ...securityEndpoints,
} satisfies Record<string, Endpoint>;

export type Endpoints = typeof endpoints;
