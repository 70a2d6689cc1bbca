import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdir, open, readFile, rm, statfs, truncate, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);

/**
 * The size of each disk, of which the journal uses 256 MiB. The image is sparse, so unused space
 * costs nothing.
 */
const sizeBytes = 1 << 30;
/**
 * These options make the loss of unsynced data reliable. `commit=600` stops ext4 from writing back
 * metadata every few seconds, and `noauto_da_alloc` stops it from implicitly syncing a file that
 * replaces another.
 */
const mountOptions = "commit=600,noauto_da_alloc";
const copyAttemptsMax = 5;
const fillerName = "filler";
const markText = "written just before the power was lost";

/** What a power loss did to the two probe files that were written just before it. */
export interface PowerLoss {
  /** True if the unsynced file lost its content, which proves that the page cache was dropped. */
  readonly lostUnsynced: boolean;
  /** True if the synced file survived. */
  readonly keptSynced: boolean;
}

/** The disk of one node: an ext4 file system in an image file, mounted through a loop device. */
export class LoopDisk {
  readonly mountPoint: string;
  #image: string;
  #device: string | null = null;
  #generation = 0;

  constructor({ image, mountPoint }: { readonly image: string; readonly mountPoint: string }) {
    this.#image = image;
    this.mountPoint = mountPoint;
  }

  /** Creates and mounts the file system. Throws if the process lacks the privileges. */
  async create(): Promise<void> {
    await writeFile(this.#image, "");
    await truncate(this.#image, sizeBytes);
    await run("mkfs.ext4", ["-q", "-m", "0", this.#image]);
    await mkdir(this.mountPoint, { recursive: true });
    await this.#mount();
  }

  /** Fills the disk completely, and returns the size of the filler file in bytes. */
  async fill(): Promise<number> {
    const path = join(this.mountPoint, fillerName);
    const { bavail, bsize } = await statfs(this.mountPoint);
    // `fallocate` reserves most of the space quickly. Writes then use up the rest until ENOSPC.
    await run("fallocate", ["-l", String(Math.max(bsize, (bavail - 64) * bsize)), path]);
    const file = await open(path, "a");
    try {
      for (;;) await file.write(new Uint8Array(bsize));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
      return (await file.stat()).size;
    } finally {
      await file.close();
    }
  }

  async free(): Promise<void> {
    await rm(join(this.mountPoint, fillerName), { force: true });
  }

  /** Writes one synced and one unsynced probe file. Call it just before killing the node. */
  async mark(): Promise<void> {
    const { synced: syncedPath, unsynced } = this.#probePaths;
    const synced = await open(syncedPath, "w");
    await synced.write(markText);
    await synced.sync();
    await synced.close();
    const directory = await open(this.mountPoint, "r");
    await directory.sync();
    await directory.close();
    await writeFile(unsynced, markText);
  }

  /**
   * Simulates a power loss (F14). Copies the image before the file system can write back its dirty
   * pages, and mounts the copy instead of the original. No process may have files open on the disk.
   */
  async losePower(): Promise<PowerLoss> {
    const marks = this.#probePaths;
    this.#generation++;
    const copy = `${this.#image.replace(/\.\d+$/, "")}.${this.#generation}`;
    await this.#copyWhileIdle(copy);
    const before = this.#image;
    await this.unmount();
    this.#image = copy;
    await this.#mount();
    await rm(before);
    const loss = {
      lostUnsynced: (await textOf(marks.unsynced)) !== markText,
      keptSynced: (await textOf(marks.synced)) === markText,
    };
    await Promise.all(Object.values(marks).map((path) => rm(path, { force: true })));
    return loss;
  }

  /** The probe paths differ for each power loss, so that an old probe is never misread. */
  get #probePaths(): { readonly synced: string; readonly unsynced: string } {
    const path = (name: string): string => join(this.mountPoint, `${name}.${this.#generation}`);
    return { synced: path("synced"), unsynced: path("unsynced") };
  }

  async unmount(): Promise<void> {
    if (this.#device === null) return;
    await run("umount", [this.mountPoint]);
    await run("losetup", ["-d", this.#device]);
    this.#device = null;
  }

  async #mount(): Promise<void> {
    const options = ["--direct-io=on", "--find", "--show", this.#image];
    this.#device = (await run("losetup", options)).stdout.trim();
    try {
      await run("mount", ["-o", mountOptions, this.#device, this.mountPoint]);
    } catch (error) {
      await run("losetup", ["-d", this.#device]);
      this.#device = null;
      throw error;
    }
  }

  /** Copies the image, and retries if the kernel wrote back pages during the copy. */
  async #copyWhileIdle(copy: string): Promise<void> {
    for (let attempt = 0; attempt < copyAttemptsMax; attempt++) {
      const before = this.#writeCounters();
      await run("cp", ["--sparse=always", this.#image, copy]);
      if (this.#writeCounters() === before) return;
    }
    throw new Error(`${this.#image} was written during each of ${copyAttemptsMax} copies`);
  }

  #writeCounters(): string {
    const name = basename(this.#device ?? "");
    const fields = readFileSync(`/sys/block/${name}/stat`, "latin1").trim().split(/\s+/);
    return `${fields[4]} requests, ${fields[6]} sectors, ${fields[8]} in flight`;
  }
}

/** Tries to mount a loop disk in `directory`. Returns why that failed, or null on success. */
export async function checkLoopDisks(directory: string): Promise<string | null> {
  const mountPoint = join(directory, "probe");
  const disk = new LoopDisk({ image: `${mountPoint}.img`, mountPoint });
  try {
    await disk.create();
    await disk.unmount();
    return null;
  } catch (error) {
    const [line] = (error as Error).message.trim().split("\n").slice(-1);
    return `cannot mount a loop device: ${line}`;
  } finally {
    await rm(`${mountPoint}.img`, { force: true });
    await rm(mountPoint, { recursive: true, force: true });
  }
}

async function textOf(path: string): Promise<string | null> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}
