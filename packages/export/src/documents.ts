import * as v from "valibot";
import { type Destination, ExportError } from "./destination.ts";
import { fileNamePattern } from "./layout.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Says which export a destination belongs to. It is written once, before any claim. */
export const manifestSchema = v.object({
  /** Version 1 has the layout and columns of 1.0.0-rc.5, which refuses version 2. */
  version: v.picklist([1, 2]),
  /** Tells this destination from one with the same path on another machine or endpoint. */
  id: v.string(),
  clusterId: v.string(),
  topicId: v.string(),
  format: v.string(),
  /** By partition, the log's start when the export began. A later partition begins at 0. */
  starts: v.array(count),
});

export type Manifest = v.InferOutput<typeof manifestSchema>;

const stagedFile = {
  name: v.pipe(v.string(), v.regex(fileNamePattern)),
  id: v.string(),
  /** The id of an empty staged file of the same name, which is never published. */
  markerId: v.string(),
  parts: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())),
};

const claimedFile = v.object({ ...stagedFile, recordCount: count, sizeBytes: count });

const claimedRange = {
  topicId: v.string(),
  start: count,
  /** The offset after the files, which is the `start` of the next claim. */
  end: count,
  /** The leader epoch of the offset before `end`, or -1. */
  leaderEpoch: v.number(),
  /** The offset from which the export has had every record, up to `end`. */
  readFrom: count,
  /** The fingerprint of the last exported record, which may be in an earlier claim. */
  lastRecord: v.optional(v.nullable(v.string()), null),
  /** When the exporter began to stage the files, in milliseconds since 1970. */
  stagedAtMs: count,
  /** The size of all files. */
  sizeBytes: count,
  /** The only field that changes, and only to true. */
  isPublished: v.boolean(),
};

/** Version 1 has at most one file. Where it lacks the count, each offset is taken for a record. */
const firstVersionClaim = v.pipe(
  v.object({
    ...claimedRange,
    file: v.nullable(v.object({ ...stagedFile, recordCount: v.optional(count) })),
  }),
  v.transform(({ file, ...range }) => {
    const { start, end, sizeBytes } = range;
    const recordCount = file?.recordCount ?? end - start;
    return { ...range, files: file === null ? [] : [{ ...file, recordCount, sizeBytes }] };
  }),
);

/** Decides, once and for all, which files have the records of a partition from `start` on. */
export const claimSchema = v.pipe(
  // A range without committed records has no files.
  v.union([v.object({ ...claimedRange, files: v.array(claimedFile) }), firstVersionClaim]),
  v.check(({ start, end }) => start < end, "The end must be after the start"),
);

export type Claim = v.InferOutput<typeof claimSchema>;
export type ClaimedFile = v.InferOutput<typeof claimedFile>;

/** Returns a claim's text. In version 1, exporters of 1.0.0-rc.5 can read it. */
export function textOfClaim({ files, ...range }: Claim, version: Manifest["version"]): string {
  return JSON.stringify(version === 1 ? { ...range, file: files[0] ?? null } : { ...range, files });
}

/** Returns a document, or null if it does not exist. Throws ExportError if it is invalid. */
export async function readDocument<Schema extends v.GenericSchema>(
  destination: Destination,
  name: string,
  schema: Schema,
): Promise<v.InferOutput<Schema> | null> {
  const text = await destination.read(name);
  if (text === null) return null;
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  if (result.success) return result.output;
  throw new ExportError(
    `${destination.paths.documents}/${name} is corrupt, or a later version of Sordini wrote it ` +
      `(${result.issues[0].message}). Restore it, upgrade, or export to a new destination.`,
  );
}
