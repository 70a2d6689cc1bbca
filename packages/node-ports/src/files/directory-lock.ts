import fs from "node:fs";
import { hostname } from "node:os";
import { startTimeOf } from "@sordini/platform";
import { type KernelLock, takeKernelLock } from "./kernel-lock.ts";

/** An exclusive lock on a directory. */
export interface DirectoryLock {
  release(): void;
}

const lockFile = ".lock";
const pidFilePrefix = ".lock-";
/**
 * The directories that this process has locked. Kernel locks and pid files only stop other
 * processes.
 */
const heldByThisProcess = new Set<string>();

/**
 * Locks an existing directory. If it is already locked, describes the holder and changes nothing.
 *
 * The lock is a kernel lock on the file `.lock`. It is released when the process exits, and it also
 * excludes containers that share the file system but cannot see each other's processes.
 *
 * The holder also writes a pid file: a file named after its process id and start time. The pid file
 * identifies the holder in error messages, and it is the only protection on a file system without
 * locks. There, each process writes its pid file and then gives up if it finds a pid file of
 * another live process. If two processes race, at least one sees the other, and no stale lock is
 * ever taken over. The start time distinguishes a dead process from a new one with the same id.
 *
 * This function is synchronous because it runs before the server starts. Throws `fs` errors.
 */
export function lockDirectory(lockedPath: string): DirectoryLock | { readonly heldBy: string } {
  const directory = fs.realpathSync(lockedPath);
  if (heldByThisProcess.has(directory)) return { heldBy: "this process" };
  const own = `${pidFilePrefix}${process.pid}-${startTimeOf(process.pid) ?? "0"}`;
  const path = `${directory}/${lockFile}`;
  const found = fs.statSync(path, { throwIfNoEntry: false });
  // Opening a pipe would block, and SQLite cannot lock a file that contains other data.
  if (found !== undefined && !(found.isFile() && found.size === 0)) {
    throw new Error(`${path} is not a Sordini lock file, which must be empty. Move it away.`);
  }
  fs.closeSync(fs.openSync(path, "a"));
  const kernelLock = takeKernelLock(path);
  if (kernelLock === "held") return { heldBy: describeHolder(directory, own) };
  const giveUp = (): void => {
    fs.rmSync(`${directory}/${own}`, { force: true });
    kernelLock?.release();
  };
  try {
    fs.writeFileSync(
      `${directory}/${own}`,
      `${holderPrefix}process ${process.pid} on ${hostname()}`,
    );
    const [other] = kernelLock === null ? livePidFiles(directory, own) : [];
    if (other !== undefined) {
      giveUp();
      return { heldBy: describePidFile(directory, other) };
    }
    removeStalePidFiles(directory, own);
  } catch (error) {
    giveUp();
    throw error;
  }
  heldByThisProcess.add(directory);
  return { release: () => release(directory, { own, kernelLock }) };
}

function release(
  directory: string,
  { own, kernelLock }: { readonly own: string; readonly kernelLock: KernelLock | null },
): void {
  if (!heldByThisProcess.delete(directory)) return;
  try {
    fs.rmSync(`${directory}/${own}`, { force: true });
  } finally {
    kernelLock?.release(); // The file is kept because another process may be about to lock it.
  }
}

/** A pid file contains this text, followed by the holder's process id and host name. */
const holderPrefix = "locked by ";

function livePidFiles(directory: string, own: string): string[] {
  return pidFilesIn(directory).filter((name) => name !== own && isLivePidFile(name));
}

function describePidFile(directory: string, name: string): string {
  return `process ${parsePidFile(name)?.processId} (see ${directory}/${name})`;
}

/** Describes the holder of the kernel lock, which may be a process in another container. */
function describeHolder(directory: string, own: string): string {
  const [visible] = livePidFiles(directory, own);
  if (visible !== undefined) return describePidFile(directory, visible);
  for (const name of pidFilesIn(directory)) {
    const content = contentOf(`${directory}/${name}`);
    if (!content.startsWith(holderPrefix)) continue;
    return `${content.slice(holderPrefix.length)}, another container (see ${directory}/${name})`;
  }
  return `another process (see ${directory}/${lockFile})`;
}

function pidFilesIn(directory: string): string[] {
  return fs.readdirSync(directory).filter((name) => parsePidFile(name) !== undefined);
}

function contentOf(path: string): string {
  try {
    return fs.readFileSync(path, "utf8");
  } catch {
    return ""; // The holder has just released the lock.
  }
}

function parsePidFile(name: string): { processId: number; startTime: string } | undefined {
  const match = /^\.lock-(\d+)-(\d+)$/.exec(name);
  if (match === null) return undefined;
  return { processId: Number(match[1]), startTime: match[2] as string };
}

function isLivePidFile(name: string): boolean {
  const pidFile = parsePidFile(name);
  if (pidFile === undefined) return false;
  const hasStartTimes = startTimeOf(process.pid) !== null;
  if (hasStartTimes) return startTimeOf(pidFile.processId) === pidFile.startTime;
  try {
    process.kill(pidFile.processId, 0);
    return true;
  } catch (error) {
    return error instanceof Error && "code" in error && error.code === "EPERM";
  }
}

function removeStalePidFiles(directory: string, own: string): void {
  for (const name of pidFilesIn(directory)) {
    if (name !== own && !isLivePidFile(name)) fs.rmSync(`${directory}/${name}`, { force: true });
  }
}
