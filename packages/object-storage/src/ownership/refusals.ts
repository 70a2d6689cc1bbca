// Each of these errors keeps a broker from using a store, and names the ways forward.

import { cli } from "@sordini/base/commands";
import type { StoreState } from "@sordini/metadata";

export const foreignStoreError =
  "Another cluster with this id has used the object store, or this cluster has lost or forgotten " +
  "that metadata. It uploads and deletes nothing, and creates no backups. If it is a new " +
  "cluster, set sordini.object.store.url to another path. If it is a copy, such as staging, do " +
  "that too and then run `sordini object-store forget`, which leaves the original's objects " +
  "alone. Only if it is the original, or replaces it for good, run `sordini object-store adopt`. " +
  "`sordini restore --from` can still read the store.";

/** Returns the error of a broker whose store at `url` lacks the cluster's generation. */
export function wrongStoreError(state: StoreState, url: string): string {
  if (url !== state.url) {
    return (
      `The cluster's object store is ${state.url}, and ${url} is not a current copy of it. ` +
      `If that is a mistake, correct sordini.object.store.url. Otherwise ${forgetAdvice(state)}`
    );
  }
  return (
    `The object store ${url} lacks what broker ${state.writerId} has written to it. Check that ` +
    "all brokers share the store, that it is mounted, and that it accepts that broker's " +
    "writes. If its objects are lost for good, run `sordini object-store adopt`."
  );
}

/** Returns the error of a broker without the setting in a cluster that has a store. */
export function missingUrlError(state: StoreState): string {
  return (
    "sordini.object.store.url is not set, so this broker cannot back up its partitions or read " +
    `tiered records. Set it to ${state.url}, or ${forgetAdvice(state)}`
  );
}

function forgetAdvice({ url }: StoreState): string {
  const forget = cli("object-store forget", [url]);
  return `give that store up with \`${forget}\`. Its objects stay.`;
}
