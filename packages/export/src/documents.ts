import * as v from "valibot";
import { type Destination, ExportError } from "./destination.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Says which export a destination belongs to. It is written once, before any claim. */
export const manifestSchema = v.object({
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

/** Decides, once and for all, which file has the records of a partition from `start` on. */
export const claimSchema = v.pipe(
  v.object({
    topicId: v.string(),
    start: count,
    /** The offset after the file, which is the `start` of the next claim. */
    end: count,
    /** The leader epoch of the offset before `end`, or -1. */
    leaderEpoch: v.number(),
    /** The offset from which the export has had every record, up to `end`. */
    readFrom: count,
    /** When the exporter began to stage the file, in milliseconds since 1970. */
    stagedAtMs: count,
    sizeBytes: count,
    /** Null if the range has no committed records. */
    file: v.nullable(
      v.object({
        name: v.pipe(v.string(), v.regex(/^[\d-]+\/[\d-]+\.[\w.]+$/)),
        id: v.string(),
        /** The id of an empty staged file of the same name, which is never published. */
        markerId: v.string(),
        parts: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())),
      }),
    ),
    /** The only field that changes, and only to true. */
    isPublished: v.boolean(),
  }),
  v.check(({ start, end }) => start < end, "The end must be after the start"),
);

export type Claim = v.InferOutput<typeof claimSchema>;
export type ClaimedFile = NonNullable<Claim["file"]>;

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

/** Returns the part of a name that identifies a position. Such names sort by offset. */
export function positionName({ partition, start }: Position): string {
  return `${String(partition).padStart(4, "0")}-${String(start).padStart(16, "0")}`;
}

/** Returns the position at which a data file starts, or null if the export did not name it. */
export function positionOfFile(name: string): Position | null {
  const [, partition, start] = /^[\d-]+\/(\d+)-(\d{16})\./.exec(name) ?? [];
  return start === undefined ? null : { partition: Number(partition), start: Number(start) };
}

interface Position {
  readonly partition: number;
  readonly start: number;
}
