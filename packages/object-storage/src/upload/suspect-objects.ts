// A listing does not show corrupt content. A leader that finds some leaves a note in the store, so
// that the reconciler can mark the backups that need the object, on any broker and after a restart.

import type { Offset } from "@sordini/base";
import * as v from "valibot";
import type { RemoteContext } from "../context.ts";
import {
  type Extent,
  extentSchema,
  getDocument,
  listAll,
  nullIfLost,
  nullIfMissing,
  putDocument,
  quantity,
} from "../format/index.ts";
import { verifyExtent } from "./repair.ts";

const noteSchema = v.object({ prefix: v.string(), extent: extentSchema, from: quantity });

interface Note {
  /** The prefix of the object's partition. */
  readonly prefix: string;
  readonly extent: Extent;
  /** The offset at which the failed verification began. The records below it may be intact. */
  readonly from: Offset;
}

export interface Suspects {
  /** The `from` of each object that is still corrupt, by its full name. */
  readonly corruptFrom: Map<string, Offset>;
  /** The names of the notes whose objects are intact again, or gone. */
  readonly obsoleteNotes: string[];
}

/** Records that an object has failed its verification. Rejects with an ObjectStoreError. */
export function noteSuspect(context: RemoteContext, note: Note): Promise<void> {
  const name = `${prefixOf(context)}${note.extent.file}.${context.rng.uint32()}`;
  return putDocument(context, name, note);
}

/** Verifies each object that has a note again. Rejects with an ObjectStoreError. */
export async function checkSuspects(context: RemoteContext): Promise<Suspects> {
  const suspects: Suspects = { corruptFrom: new Map(), obsoleteNotes: [] };
  for await (const { name } of listAll(context.store, prefixOf(context))) {
    const note = await nullIfLost(() => getDocument(context, name, noteSchema));
    if (note === null || !(await isCorrupt(context, note))) suspects.obsoleteNotes.push(name);
    else suspects.corruptFrom.set(note.prefix + note.extent.file, note.from);
  }
  return suspects;
}

async function isCorrupt({ store, crc32c }: RemoteContext, { prefix, extent, from }: Note) {
  const verify = () => verifyExtent({ store, crc32c, prefix }, extent, { from, to: extent.to });
  return (await nullIfLost(async () => (await verify().catch(nullIfMissing)) ?? [])) === null;
}

function prefixOf({ view }: RemoteContext): string {
  return `${view.clusterId}/suspects/`;
}
