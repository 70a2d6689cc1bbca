import type { Offset } from "@sordini/base";
import type { CleanedByAll } from "../integrity-types.ts";
import { withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogCompactor } from "./log-compactor.ts";
import type { LogContents } from "./log-contents.ts";
import type { LogLifecycle } from "./log-lifecycle.ts";
import { cleanedByAllFileName, parseCleanedByAll } from "./names.ts";

interface LogParts {
  readonly lifecycle: LogLifecycle;
  readonly contents: LogContents;
  readonly compactor: LogCompactor;
}

/** Stores the offset in the name of an empty file. */
export class CleanedByAllFile implements CleanedByAll {
  readonly #files: StoragePorts["files"];
  readonly #log: LogParts;

  constructor({ files }: StoragePorts, log: LogParts) {
    this.#files = files;
    this.#log = log;
  }

  get offset(): Offset {
    return this.#log.contents.cleanedByAll;
  }

  raise(offset: Offset): Promise<void> {
    return this.#log.lifecycle.change({ apply: () => this.#store(offset) });
  }

  /**
   * Must precede a truncation, within its change. Otherwise the records that reuse these offsets
   * would be compacted regardless of the settings.
   */
  async lower(offset: Offset): Promise<void> {
    if (offset < this.offset) await this.#write(offset);
  }

  async #store(offset: Offset): Promise<void> {
    const { contents, compactor } = this.#log;
    if (offset <= this.offset || offset > contents.logEnd || !contents.owner.online) return;
    // Otherwise a crash could lower the cleaned end, and the log would seem to be rolled back.
    await compactor.journalCleanedEnd();
    await this.#write(offset);
  }

  async #write(offset: Offset): Promise<void> {
    const { contents } = this.#log;
    const files = this.#files;
    const { path } = contents.segments;
    const to = `${path}/${cleanedByAllFileName(offset)}`;
    const old = (await files.list(path)).find(({ name }) => parseCleanedByAll(name) > 0);
    if (old === undefined) {
      await withFile(files, { path: to, mode: "replace" }, (file) => file.sync());
    } else if (offset === 0) {
      await files.remove(`${path}/${old.name}`);
    } else if (parseCleanedByAll(old.name) !== offset) {
      await files.rename({ from: `${path}/${old.name}`, to });
    }
    await files.syncDirectory(path);
    contents.cleanedByAll = offset;
  }
}
