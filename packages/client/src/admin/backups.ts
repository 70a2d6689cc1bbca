import { callAny } from "../cluster/calls.ts";
import * as is from "../options/option-schemas.ts";
import { checkNumbers, checkOptions } from "../options/options.ts";
import type { BackupAdmin } from "../types/backup-admin.ts";
import type { Methods } from "./calls.ts";

/** A backup waits for uploads and for open transactions. */
const backupTimeoutMs = 300_000;

/** Implements the methods of `BackupAdmin`. */
export const backupMethods: Methods<BackupAdmin> = {
  async createBackup({ calls, brokers }, options = {}) {
    checkOptions(options, { subject: "createBackup", fields: { reupload: is.string } });
    // An unreachable cluster is reported to the logger, and fails after the usual timeout. The
    // backup itself is not reported, because it is expected to take long.
    await calls.run(() => brokers.capabilities());
    const call = { name: "createBackup", request: options } as const;
    return callAny({ brokers }, call, { timeoutMs: backupTimeoutMs });
  },
  async adoptObjectStore({ calls }) {
    await calls.command("adoptObjectStore", {});
  },
  async forgetObjectStore({ calls }, options) {
    const fields = { url: is.string, loseTieredRecords: is.boolean };
    checkOptions(options, { subject: "forgetObjectStore", fields, required: ["url"] });
    const { url, loseTieredRecords = false } = options;
    await calls.command("forgetObjectStore", { url, loseTieredRecords });
  },
  async listBackups({ calls }, options = {}) {
    checkOptions(options, { subject: "listBackups", fields: { limit: is.anything } });
    const { limit = 100 } = options;
    checkNumbers({ limit }, { limit: 1 });
    return calls.command("listBackups", { limit });
  },
};
