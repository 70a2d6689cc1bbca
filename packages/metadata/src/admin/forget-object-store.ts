import { type Failure, failure } from "@sordini/base";
import { auditedCluster } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import { boolean, text } from "../command-schemas.ts";
import type { Image } from "../image.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { hasTieredPartitions } from "../remote.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/** Removes the store and all pointers into it from the metadata. It deletes no object. */
export interface ForgetObjectStore {
  readonly kind: "forgetObjectStore";
  /** Names the store, so that a retry cannot forget the one that has replaced it. */
  readonly url: string;
  /** Accepts that tiered topics keep only the records on the brokers' disks. */
  readonly loseTieredRecords: boolean;
}

export interface ForgetObjectStoreReply {
  readonly kind: "forgetObjectStore";
}

export const forgetObjectStore: AdminCommandDefinition<ForgetObjectStore, ForgetObjectStoreReply> =
  {
    fields: { url: text, loseTieredRecords: boolean },
    authorize: (_, permissions) => permissions.check("alter", clusterResource),
    audit: () => [{ resource: auditedCluster, detail: "forget the object store" }],
    plan: planForgetObjectStore,
    awaitsReplay: true,
  };

function planForgetObjectStore(
  image: Image,
  { kind, url, loseTieredRecords }: ForgetObjectStore,
): Plan<ForgetObjectStoreReply> | Failure {
  const draft = new Draft(image);
  const { state } = image.remote;
  if (state === null) return draft.plan({ kind });
  if (state.url !== url) {
    return failure(
      "INVALID_REQUEST",
      `That is not the cluster's object store, which is ${state.url}`,
    );
  }
  if (hasTieredPartitions(image) && !loseTieredRecords) {
    return failure(
      "POLICY_VIOLATION",
      "Topics are tiered, so the object store may have the only copy of their older records. " +
        "To give those up, add --lose-tiered-records (loseTieredRecords in the SDK).",
    );
  }
  draft.add({ kind: "objectStoreSet", v: 1, state: null });
  return draft.plan({ kind });
}
