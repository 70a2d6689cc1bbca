import type { Row } from "./measuring/row.ts";
import { publishedNames } from "./published.ts";
import { failoverRow } from "./rows/brokers/failover.ts";
import { otherWorkRows } from "./rows/brokers/other-work.ts";
import { scaleRows } from "./rows/brokers/scale.ts";
import { stallsRow } from "./rows/brokers/stalls.ts";
import { writeRows } from "./rows/brokers/writes.ts";
import { commandsRow } from "./rows/clients/commands.ts";
import { clientRows } from "./rows/clients/rows.ts";
import { consoleRows } from "./rows/console.ts";
import { fileRows } from "./rows/files/rows.ts";
import { hostileRow } from "./rows/hostile/row.ts";
import { queueRows } from "./rows/queues/rows.ts";
import { requestRows } from "./rows/request-cost/rows.ts";
import { scenarioRows } from "./rows/scenarios/rows.ts";
import { serdeRows } from "./rows/serdes.ts";
import { storeRows } from "./rows/store/rows.ts";
import { streamsRows } from "./rows/streams/rows.ts";
import { timeoutsRow } from "./rows/streams/timeouts.ts";

/** All rows, in the order in which they run. Those that the docs show are also `published`. */
export const catalog: readonly Row[] = [
  ...writeRows,
  ...otherWorkRows,
  ...clientRows,
  failoverRow,
  ...serdeRows,
  ...consoleRows,
  ...streamsRows,
  timeoutsRow,
  ...fileRows,
  stallsRow,
  ...scaleRows,
  commandsRow,
  ...queueRows,
  ...scenarioRows,
  ...storeRows,
  ...requestRows,
  hostileRow,
].map((row) =>
  publishedNames.includes(row.name) ? { ...row, groups: [...row.groups, "published"] } : row,
);
