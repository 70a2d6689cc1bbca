import { randomUUID } from "node:crypto";
import fs from "node:fs/promises";
import { dirname, join } from "node:path";
import { abortable } from "@sordini/base";
import { type Destination, ExportError, type StagedFile, type Upload } from "@sordini/export";
import { syncDirectory, unless, writeAll } from "@sordini/node-ports/object-store/files";
import { retryWhileBusy } from "@sordini/platform";

/** The errors of a disk or a mount that may recover. All others need an operator. */
const transientCodes = ["EIO", "ENOSPC", "EDQUOT", "ESTALE", "ETIMEDOUT", "EMFILE", "EAGAIN"];

const staleAfterMs = 3_600_000;
const appendsToExisting = fs.constants.O_WRONLY | fs.constants.O_APPEND;

interface DirectoryOptions {
  readonly root: string;
  /** The two areas, relative to `root`. */
  readonly areas: Destination["paths"];
  readonly signal: AbortSignal;
}

/** Exports to a directory. A claim is a hard link, and a file is published by renaming it. */
export class DirectoryDestination implements Destination {
  readonly paths: Destination["paths"];
  readonly #options: DirectoryOptions;
  readonly #staging: string;
  #isPrepared = false;

  constructor(options: DirectoryOptions) {
    const { root, areas } = options;
    this.#options = options;
    this.paths = { files: join(root, areas.files), documents: join(root, areas.documents) };
    this.#staging = join(this.paths.documents, "staged");
  }

  read(name: string): Promise<string | null> {
    return this.#call(() => this.#orNull(fs.readFile(join(this.paths.documents, name), "utf8")));
  }

  async write(name: string, text: string): Promise<void> {
    await this.#store(name, text, (from, to) => retryWhileBusy(() => fs.rename(from, to)));
  }

  create(name: string, text: string): Promise<boolean> {
    return this.#store(name, text, (from, to) => unless(["EEXIST"], fs.link(from, to)));
  }

  /** An upload keeps no file open, so one that is abandoned leaks nothing. */
  async stage(name: string): Promise<Upload> {
    const file = { name, id: randomUUID() };
    const path = this.#pathOf(file);
    const use = (action: (handle: fs.FileHandle) => Promise<void>): Promise<void> =>
      this.#call(async () => {
        await using handle = await this.#orNull(fs.open(path, appendsToExisting));
        if (handle === null) throw new Error(`${path} was removed`);
        await action(handle);
      });
    await this.#call(() => fs.writeFile(path, "", { flag: "wx" }));
    return {
      append: (chunks) => use((handle) => writeAll(handle, chunks)),
      finish: async () => {
        // After a power failure, a claim must still find its file and its marker.
        await use((handle) => handle.sync().then(() => syncDirectory(this.#staging)));
        return file;
      },
      cancel: () => this.discard(file),
    };
  }

  publish(file: StagedFile): Promise<boolean> {
    const [staged, path] = [this.#pathOf(file), join(this.paths.files, file.name)];
    return this.#call(async () => {
      const isStaged = async () => (await this.#orNull(fs.stat(staged))) !== null;
      if (await isStaged()) await unless(["ENOENT"], fs.mkdir(dirname(path), { recursive: true }));
      const renaming = retryWhileBusy(() => fs.rename(staged, path));
      const isRenamed = (await unless(["ENOENT"], renaming)) !== null;
      // A user who moves the files away may also remove their directory at any moment.
      if (!isRenamed && (await isStaged())) throw new Error(`${dirname(path)} was removed`);
      // An exporter that has renamed the file may have died before it synced the directories.
      for (const directory of [dirname(path), this.paths.files, this.#options.root]) {
        await unless(["ENOENT"], syncDirectory(directory));
      }
      return isRenamed;
    });
  }

  async discard(file: StagedFile): Promise<void> {
    await this.#call(() => fs.rm(this.#pathOf(file), { force: true }));
  }

  /** Also deletes the temporary documents of exporters that were killed. */
  listStaged(): Promise<StagedFile[]> {
    return this.#call(async () => {
      const files: StagedFile[] = [];
      for (const entry of await fs.readdir(this.#staging)) {
        const [id = "", name] = entry.split("+");
        if (name !== undefined) files.push({ id, name: decodeURIComponent(name) });
        else await deleteIfStale(join(this.#staging, entry));
      }
      return files;
    });
  }

  hasFile(name?: string): Promise<boolean> {
    const { files } = this.paths;
    return this.#call(async () => {
      if (name !== undefined) return (await this.#orNull(fs.stat(join(files, name)))) !== null;
      const entries = fs.glob("**", { cwd: files, withFileTypes: true });
      for await (const entry of entries) if (!entry.isDirectory()) return true;
      return false;
    });
  }

  /** The name has no extension of a data file, so that no reader's pattern matches it. */
  #pathOf({ id, name }: StagedFile): string {
    return join(this.#staging, `${encodeURIComponent(id)}+${encodeURIComponent(name)}+staged`);
  }

  #store(name: string, text: string, move: (from: string, to: string) => Promise<unknown>) {
    const path = join(this.paths.documents, name);
    const temporary = join(this.#staging, randomUUID());
    return this.#call(async () => {
      try {
        await fs.writeFile(temporary, text, { flush: true });
        const isNew = (await unless(["EEXIST"], fs.mkdir(dirname(path)))) !== null;
        if (isNew) await syncDirectory(this.paths.documents);
        const isStored = (await move(temporary, path)) !== null;
        await syncDirectory(dirname(path));
        return isStored;
      } finally {
        await fs.rm(temporary, { force: true });
      }
    });
  }

  /** Resolves to null if the file is missing, but fails if the whole destination is. */
  async #orNull<T>(call: Promise<T>): Promise<T | null> {
    const result = await unless(["ENOENT"], call);
    if (result === null) await fs.stat(this.#staging);
    return result;
  }

  async #prepare(): Promise<void> {
    const { root } = this.#options;
    // The parent is not created, because it may be missing only while a disk is not mounted.
    await unless(["EEXIST"], fs.mkdir(root));
    await fs.mkdir(this.#staging, { recursive: true });
    const { documents } = this.paths;
    for (const each of [documents, dirname(documents), root]) await syncDirectory(each);
    this.#isPrepared = true;
  }

  async #call<T>(action: () => Promise<T>): Promise<T> {
    const { root, signal } = this.#options;
    try {
      if (!this.#isPrepared) await this.#prepare();
      return await abortable(action(), signal);
    } catch (cause) {
      signal.throwIfAborted();
      const { name, code, message } = cause as NodeJS.ErrnoException;
      const missing = this.#isPrepared
        ? "it has lost its contents. Mount it again, or start the export again."
        : `the directory ${dirname(root)} does not exist. Create or mount it.`;
      throw new ExportError(`Cannot export to ${root}: ${code === "ENOENT" ? missing : message}`, {
        cause,
        // A plain Error reports a partial write, or a removed file or directory.
        isTransient: code === undefined ? name === "Error" : transientCodes.includes(code),
      });
    }
  }
}

async function deleteIfStale(path: string): Promise<void> {
  const stats = await unless(["ENOENT"], fs.stat(path));
  if (stats?.isFile() && Date.now() - stats.mtimeMs > staleAfterMs)
    await fs.rm(path, { force: true });
}
