// The names of the data files, on which users' queries rely. See docs/files/export.md.

/** The start of a range of one partition. */
export interface Position {
  readonly partition: number;
  readonly start: number;
}

/** The days since 1970 in UTC, or null for a record that has no date. */
export type Day = number | null;

const dayMs = 86_400_000;
const [firstMs, endMs] = [Date.parse("0001-01-01"), Date.parse("+010000-01-01")];

/** Matches the name of a data file, and captures its partition and offset. */
export const fileNamePattern = /^(?:record_date=)?[\w-]+\/(\d+)-(\d{16})\.[\w.]+$/;

/** Returns whether all readers can convert a time, unlike microseconds sent as milliseconds. */
export function isReadableTime(timestampMs: number): boolean {
  return timestampMs >= firstMs && timestampMs < endMs;
}

/** Returns the day of a timestamp. Kafka's -1 means that a record has none. */
export function dayOf(timestampMs: number): Day {
  return timestampMs !== -1 && isReadableTime(timestampMs) ? Math.floor(timestampMs / dayMs) : null;
}

/** Returns the directory of a day. Readers take Hive's name for a null. */
export function directoryOf(day: Day, version: 1 | 2): string {
  const date =
    day === null ? "__HIVE_DEFAULT_PARTITION__" : new Date(day * dayMs).toISOString().slice(0, 10);
  return version === 1 ? date : `record_date=${date}`;
}

/** Returns the part of a name that identifies a position. Such names sort by offset. */
export function positionName({ partition, start }: Position): string {
  return `${String(partition).padStart(4, "0")}-${String(start).padStart(16, "0")}`;
}

/** Returns the position in a data file's name, or null if the export did not name it. */
export function positionOfFile(name: string): Position | null {
  const [, partition, start] = fileNamePattern.exec(name) ?? [];
  return start === undefined ? null : { partition: Number(partition), start: Number(start) };
}
