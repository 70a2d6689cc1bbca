// The metadata of a committed offset is `<address> <name>=<number> ...`. It is atomic with the
// results, and any client that may describe the app's group can read it (docs/adr/0102).

export interface CommitMetadata {
  /** The address at which the instance serves queries. */
  readonly address: string;
  /** The first source of a task also has the task's `RecordCounts` since the last reset. */
  readonly fields: {
    /** The offset that the instance committed. A tool that moves it does not update this field. */
    readonly offset?: number;
    /** 1 if the app has stores, so that it must not read a record twice. */
    readonly hasState?: number;
    /** In milliseconds since 1970, or -1 if there is none yet. Absent if nothing depends on it. */
    readonly watermark?: number;
    /** The leader epoch of the last batch that the app has received from the partition. */
    readonly epoch?: number;
    /** The first offset that the app has received in that epoch. */
    readonly epochStart?: number;
    readonly [name: string]: number | undefined;
  };
}

export function encodeCommitMetadata({ address, fields }: CommitMetadata): string {
  return [address, ...Object.entries(fields).map(([name, value]) => `${name}=${value}`)].join(" ");
}

/** Ignores malformed fields, because a tool may have committed any text. */
export function decodeCommitMetadata(text: string): CommitMetadata {
  const [address = "", ...words] = text.split(" ");
  const fields = words.flatMap((word) => {
    const [name = "", value] = word.split("=");
    return Number.isNaN(Number(value)) ? [] : [[name, Number(value)] as const];
  });
  return { address, fields: Object.fromEntries(fields) };
}

/** Returns the metadata of a committed offset, or null unless the app itself has committed it. */
export function ownMetadataOf(committed: {
  readonly offset: number | null;
  readonly metadata: string;
}): CommitMetadata | null {
  const metadata = decodeCommitMetadata(committed.metadata);
  return metadata.fields.offset === committed.offset ? metadata : null;
}
