import { type FileHandle, open, unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { readProcessFile } from "./procfs.ts";
import { isWindows } from "./supports.ts";

/** The size of the descriptor table in Windows' C runtime. Sockets do not count towards it. */
const windowsOpenFilesMax = 8192;

/** Returns how many descriptors this process may open, or null if that cannot be determined. */
export function openFilesLimit(): number | null {
  if (isWindows) return windowsOpenFilesMax;
  const [, listed] = /^Max open files\s+(\d+)/m.exec(readProcessFile("self", "limits") ?? "") ?? [];
  return listed === undefined ? openFilesLimitFromShell() : Number(listed);
}

/** A shell inherits the limit. The kernel of macOS has a second one, which is often lower. */
function openFilesLimitFromShell(): number | null {
  const script = "ulimit -n; /usr/sbin/sysctl -n kern.maxfilesperproc";
  const { error, stdout } = process
    .getBuiltinModule("node:child_process")
    .spawnSync("/bin/sh", ["-c", script], { encoding: "utf8" });
  const limits = error === undefined ? stdout.match(/^\d+$/gm) : null;
  return limits === null ? null : Math.min(...limits.map(Number));
}

const busyCodes: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY", "ENOTEMPTY"]);

/** These delays add up to about ten seconds. */
const busyDelaysMs = isWindows ? [10, 20, 50, 100, 200, 500, 1000, 2000, 3000, 3000] : [];

/**
 * Runs a rename or a removal, and repeats it after each of `delaysMs` while the file is busy.
 * Windows refuses both while a program such as a virus scanner has the file open. Other systems
 * have no delays, because the same errors are permanent there. Rejects with the last error.
 */
export async function retryWhileBusy<T>(
  action: () => Promise<T>,
  delaysMs: readonly number[] = busyDelaysMs,
): Promise<T> {
  for (const delayMs of delaysMs) {
    try {
      return await action();
    } catch (error) {
      if (!busyCodes.has((error as NodeJS.ErrnoException).code)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, delayMs));
  }
  return action();
}

/** Returns a path of this system with "/" as its separator, which Windows accepts too. */
export function withForwardSlashes(path: string): string {
  return path.replaceAll(sep, "/");
}

/** A directory in memory that a Linux container can write to even if its root is read-only. */
export const containerMemoryDirectory = "/dev/shm";

/** Creates a private file that has no name, so that it disappears even if the process is killed. */
export async function openTemporaryFile(): Promise<FileHandle> {
  const path = join(tmpdir(), `sordini-${crypto.randomUUID()}`);
  const file = await open(path, "ax+", 0o600);
  await unlink(path);
  return file;
}
