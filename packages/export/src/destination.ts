/**
 * Where one topic is exported to. It has two areas: the data files, which users read, and the
 * export's own small documents. Names are relative to their area. Calls reject with `ExportError`.
 */
export interface Destination {
  /** The directories or URLs of the two areas, without a final slash. They contain no secret. */
  readonly paths: { readonly files: string; readonly documents: string };
  /** Returns a document, or null if it does not exist. */
  read(name: string): Promise<string | null>;
  /** Creates or replaces a document, atomically and durably. */
  write(name: string, text: string): Promise<void>;
  /** Like `write`, but returns false and changes nothing if the document exists. */
  create(name: string, text: string): Promise<boolean>;
  /** Starts a data file that readers cannot see until it is published. */
  stage(name: string): Promise<Upload>;
  /**
   * Makes a staged file visible, atomically and durably. That uses it up, so it succeeds only
   * once. Returns false if the staged file is gone.
   */
  publish(file: StagedFile): Promise<boolean>;
  /** Deletes a staged file, unless it is gone. */
  discard(file: StagedFile): Promise<void>;
  /** Lists at least the staged files with these names or, without any, what the store reveals. */
  listStaged(names?: readonly string[]): Promise<StagedFile[]>;
  /** Returns whether a data file is visible: the one with this name or, without one, any. */
  hasFile(name?: string): Promise<boolean>;
}

/** Everything that another process needs to publish a file. */
export interface StagedFile {
  readonly name: string;
  /** Differs for each attempt to write a file with this name. */
  readonly id: string;
  /** The ETags of the parts of a multipart upload. */
  readonly parts?: readonly string[];
}

/** A data file that is being staged. It holds a bounded amount of data in memory. */
export interface Upload {
  append(chunks: readonly Uint8Array[]): Promise<void>;
  /** Makes the staged file durable. */
  finish(): Promise<StagedFile>;
  /** Releases the upload and deletes its data. */
  cancel(): Promise<void>;
}

/** An error whose message tells the user what is wrong. */
export class ExportError extends Error {
  override readonly name = "ExportError";
  /** Whether the export may succeed later without anyone's help. */
  readonly isTransient: boolean;

  constructor(message: string, options: ErrorOptions & { readonly isTransient?: boolean } = {}) {
    super(message, options);
    this.isTransient = options.isTransient ?? false;
  }
}
