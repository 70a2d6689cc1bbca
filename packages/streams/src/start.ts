import { randomBytes } from "node:crypto";
import type { ClientApi } from "@sordini/client";
import { systemClock, systemRng, systemTimers } from "@sordini/platform/system";
import type { Plan } from "./contracts/plan.ts";
import { startQueryService } from "./queries/service.ts";
import { expiredResultsAdvice } from "./runtime/expired-results.ts";
import { startInstance } from "./runtime/instance.ts";
import { lateRecordsAdvice } from "./runtime/late-records.ts";
import { failureCloseTimeoutMs } from "./runtime/limits.ts";
import { checkStartArguments, guardedLogger } from "./runtime/options.ts";
import { StateReporter } from "./runtime/state-reporter.ts";
import { lostHistoryAdvice } from "./runtime/table-history-check.ts";
import { openStateDirectory } from "./stores/state-directory.ts";
import type { App, StartOptions } from "./types/app.ts";

/** Implements `Topology.start`: it gives an instance the real clock, disk and network. */
export async function startApp(
  plan: Plan,
  client: ClientApi,
  options: StartOptions,
): Promise<App<unknown>> {
  checkStartArguments(client, options);
  const { stateDir, cacheBytes, queries: listener, ...settings } = options;
  const logger = options.logger && guardedLogger(options.logger);
  const app = plan.name;
  const stores = await openStateDirectory({ stateDir, app, cacheBytes, logger }).catch(
    async (error: unknown) => {
      const reporter = new StateReporter({ app, timers: systemTimers, logger }, client);
      await reporter.reportEnd({ error }, failureCloseTimeoutMs);
      throw error;
    },
  );
  return startInstance(plan, {
    ...settings,
    ...(logger && { logger }),
    client,
    clock: systemClock,
    timers: systemTimers,
    rng: systemRng,
    stores,
    newSecret: () => randomBytes(32).toString("base64url"),
    startQueries: (source) => startQueryService({ ...source, client, plan, listener }),
    onFirstExpiredResult:
      logger === undefined ? (topic) => warnOfExpiry({ app, topic }) : undefined,
    onLostHistory: logger === undefined ? (topic) => warnOfLostHistory({ app, topic }) : undefined,
    onFirstLateRecord: logger === undefined ? () => warnOfLateRecords(plan.name) : undefined,
  });
}

function warnOfLateRecords(app: string): void {
  process.emitWarning(
    `App "${app}" has dropped late records, so its results lack them. ${lateRecordsAdvice} ` +
      "For further warnings, pass a logger to start.",
    "SordiniWarning",
  );
}

function warnOfExpiry({ app, topic }: { readonly app: string; readonly topic: string }): void {
  process.emitWarning(
    `App "${app}" has written a result that is already older than the retention of topic ` +
      `"${topic}", so it may be deleted at once. ${expiredResultsAdvice}`,
    "SordiniWarning",
  );
}

function warnOfLostHistory({ app, topic }: { readonly app: string; readonly topic: string }): void {
  process.emitWarning(
    `App "${app}" joins a table as of each record's time, but compaction or retention may have ` +
      `removed earlier versions from topic "${topic}". ${lostHistoryAdvice}`,
    "SordiniWarning",
  );
}
