import type { TransactionSettings } from "@sordini/coordinators/transactions";
import type { ClusterView } from "../controller/cluster-view.ts";

/** Reads the effective settings of the transaction coordinator. */
export function transactionSettingsOf(view: ClusterView): TransactionSettings {
  return {
    transactionTimeoutMsMax: view.setting("transaction.max.timeout.ms"),
    timeoutGraceMs: view.setting("transaction.abort.timed.out.transaction.cleanup.interval.ms"),
    idExpirationMs: view.setting("transactional.id.expiration.ms"),
  };
}
