import type { Files } from "./files.ts";

/** What a name says about a quarantined file or directory, together with its path and size. */
export type QuarantinedFile<Facts> = Facts & { readonly path: string; readonly sizeBytes: number };

/** A directory, and the rule that recognizes the quarantined entries in it by their names. */
export interface QuarantineLocation<Facts> {
  readonly directory: string;
  readonly parse: (name: string) => Facts | undefined;
}

/**
 * Lists and deletes quarantined files. Their names are the only record, so the inventory cannot
 * disagree with the disk after a crash, or after an operator has moved files away.
 */
export class QuarantinedFiles<Facts> {
  readonly #files: Files;
  readonly #locations: readonly QuarantineLocation<Facts>[];
  /** Nothing writes into a quarantined directory, so it is measured once. */
  #directorySizes = new Map<string, number>();

  constructor(files: Files, locations: readonly QuarantineLocation<Facts>[]) {
    this.#files = files;
    this.#locations = locations;
  }

  /** Returns the entries in the order of their paths. Rejects with FileError. */
  async list(): Promise<QuarantinedFile<Facts>[]> {
    const found: QuarantinedFile<Facts>[] = [];
    const sizes = new Map<string, number>();
    for (const { directory, parse } of this.#locations) {
      for (const entry of await this.#files.list(directory)) {
        const facts = parse(entry.name);
        if (facts === undefined) continue;
        const path = `${directory}/${entry.name}`;
        const sizeBytes = entry.isDirectory
          ? (this.#directorySizes.get(path) ?? (await this.measure(path)))
          : entry.sizeBytes;
        if (entry.isDirectory) sizes.set(path, sizeBytes);
        found.push({ ...facts, path, sizeBytes });
      }
    }
    this.#directorySizes = sizes;
    return found.sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  /**
   * Deletes the listed entries that match, and returns them. It takes no path, so that a caller can
   * reach no other file. An entry that a power failure brings back is listed again. Rejects with
   * FileError.
   */
  async delete(
    matches: (file: QuarantinedFile<Facts>) => boolean,
  ): Promise<QuarantinedFile<Facts>[]> {
    const selected = (await this.list()).filter(matches);
    for (const { path } of selected) {
      await this.#files.remove(path).finally(() => this.#directorySizes.delete(path));
    }
    return selected;
  }

  /** Returns the size of a directory tree in bytes. Rejects with FileError. */
  async measure(directory: string): Promise<number> {
    let totalBytes = 0;
    for (const { name, isDirectory, sizeBytes } of await this.#files.list(directory)) {
      totalBytes += isDirectory ? await this.measure(`${directory}/${name}`) : sizeBytes;
    }
    return totalBytes;
  }
}
