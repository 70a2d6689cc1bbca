import { isFailure, type Millis, type Offset, utf8Decode } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import * as v from "valibot";
import { partitionFields, peerMethod } from "../ports/peer-calls.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

/** The last record of a status partition. The key is "" if an app cannot have written it. */
export interface LastRecord {
  readonly key: string;
  readonly timeMs: Millis;
}

/** Returns a record for each partition, or null if the broker cannot read it now. */
export const readLastRecords = peerMethod<readonly PartitionRef[], (LastRecord | null)[]>({
  name: "readAppStatus",
  route: "direct",
  request: v.array(v.object(partitionFields)),
  response: v.array(v.nullable(v.object({ key: v.string(), timeMs: v.number() }))),
});

const noRecord: LastRecord = { key: "", timeMs: 0 };
// Any client may create a topic with such a name, so a broker parses only what an app would write.
const batchBytesMax = 16 << 10;
const keyBytesMax = 16;

/** Reads the last record of a partition once for each high watermark. */
export class LastRecords {
  readonly #lookup: ReplicaLookup;
  readonly #reads = new WeakMap<LeaderReplica, { end: Offset; last: Promise<LastRecord | null> }>();

  constructor(lookup: ReplicaLookup) {
    this.#lookup = lookup;
  }

  async of(ref: PartitionRef): Promise<LastRecord | null> {
    const leader = findLeaderReplica(this.#lookup, { ...ref, leaderEpoch: -1 });
    if (isFailure<LeaderReplica>(leader)) return null;
    const end = leader.visibleHighWatermark;
    if (end === undefined) return null;
    const known = this.#reads.get(leader);
    if (known?.end === end) return known.last;
    const last = readLast(leader, end).catch(() => {
      // The check names the app as skipped, and a broken log has a finding of its own.
      this.#reads.delete(leader);
      return null;
    });
    this.#reads.set(leader, { end, last });
    return last;
  }
}

async function readLast(leader: LeaderReplica, end: Offset): Promise<LastRecord> {
  if (end <= leader.localStart) return noRecord;
  const { recordSets } = await leader.read({ offset: end - 1, bytesMax: 1, end });
  const [bytes = new Uint8Array()] = recordSets;
  const [batch] = iterateBatches(bytes);
  if (batch === undefined) return noRecord;
  const { header } = batch;
  if (header.compression !== "none" || header.sizeBytes > batchBytesMax) return noRecord;
  const key = [...iterateRecords(recordBytesOf(bytes, batch), header)].at(-1)?.key;
  if (!key || key.length > keyBytesMax) return noRecord;
  return { key: utf8Decode(key), timeMs: header.maxTimestamp };
}
