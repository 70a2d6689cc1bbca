import { assert, isFailure, type NodeId } from "@sordini/base";
import { encodeRecords, type MetadataRecord } from "@sordini/metadata";
import type { LogId } from "@sordini/raft";
import { openRaftStore, type RaftStoreOptions } from "../raft-store/open.ts";

export interface RecoveredQuorum {
  /** The only voter of the recovered quorum. */
  readonly nodeId: NodeId;
  /** The position of the new snapshot, beyond any entry that a controller is known to have held. */
  readonly at: LogId;
  readonly records: readonly MetadataRecord[];
}

/**
 * Writes a single-voter quorum with one snapshot into an empty directory. The directory gets a new
 * id, so votes and acknowledgements of the old directories do not count for it (I14).
 */
export async function writeRecovered(
  options: RaftStoreOptions,
  { nodeId, at, records }: RecoveredQuorum,
): Promise<void> {
  const opened = await openRaftStore(options);
  assert(!isFailure(opened) && opened.formatted, "quorum recovery needs an empty directory");
  const { store } = opened;
  const voters = [{ nodeId, directoryId: store.directoryId }];
  const unit = {
    sequence: 1,
    hardState: null,
    restartAfter: null,
    truncateFrom: null,
    entries: [],
  };
  await store.persist([{ ...unit, hardState: { term: at.term, vote: null } }]);
  await store.writeSnapshot({ ...at, voters }, encodeRecords(records));
  await store.persist([{ ...unit, restartAfter: at }]);
  await store.close();
}
