import * as v from "valibot";
import { change, query } from "../endpoint.ts";
import { throwIfAllFailed } from "../failures.ts";

export const backupEndpoints = {
  /** Describes each broker's uploads. Unlike `backups.list`, it works while the store is down. */
  "backups.uploads": query(
    v.object({ topic: v.exactOptional(v.string()) }),
    async (filter, { admin }) => {
      const brokers = await admin.describeObjectStore(filter);
      throwIfAllFailed(brokers);
      return brokers.map((broker) => ({ ...broker, error: broker.error?.message ?? null }));
    },
  ),

  "backups.list": query(v.object({}), (_, { admin }) => admin.listBackups({ limit: 20 })),

  "backups.create": change("none", v.object({}), (_, { admin }) => admin.createBackup()),
};
