import type { Client } from "@sordini/client";
import type { ClientSettings } from "@sordini/testing";
import type { RunLog } from "../run-log.ts";

/** How the application logs in. The tenant's ACLs cover only names that begin with "visit". */
export interface Access {
  readonly admin: ClientSettings["clientOptions"];
  readonly tenant: ClientSettings["clientOptions"];
  readonly caFile: string;
}

export interface Context {
  /** This client lives as long as the run. */
  readonly client: Client;
  readonly access: Access;
  readonly directory: string;
  readonly log: RunLog;
  /** The number of transactions that have committed so far. */
  readonly committed: { count: number };
}

/** How long a result may take before it counts as lost. */
export const resultMsMax = 45_000;
