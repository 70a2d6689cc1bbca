import { alreadyAdmitted } from "@sordini/security";
import type { AcceptorOptions, Serve } from "../../src/connections/acceptor.ts";
import type { Admission } from "../../src/connections/admission.ts";
import type { ConnectionQuota } from "../../src/connections/connection-quota.ts";
import { PendingConnections } from "../../src/connections/pending-connections.ts";

const ignore = (): void => undefined;
export const silentLog = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** The admission of a connection that a test has created without an acceptor. */
export const admitted: Admission = {
  ...alreadyAdmitted,
  complete: () => true,
  markAsClient: () => true,
  setDeadline: ignore,
};

/** Returns the options of a listener that needs no authentication. */
export function admittingAll(quota: ConnectionQuota, serve: Serve): AcceptorOptions {
  return {
    listener: "TEST",
    pending: new PendingConnections(() => 100, silentLog),
    quota,
    serve: (connection) => {
      if (connection.admission.complete()) serve(connection);
    },
  };
}
