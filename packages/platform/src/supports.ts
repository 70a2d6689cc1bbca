export const isWindows = process.platform === "win32";

/** The capabilities that Linux has and that another supported system lacks. */
export const supports = {
  /** One process can signal another. On Windows, every `kill` ends the process at once. */
  signals: !isWindows,
  /** A process can replace its program. On Windows, `process.execve` exists but throws. */
  execve: !isWindows,
  /** A directory can be opened and synced. NTFS journals its entries instead. */
  directorySync: !isWindows,
  /** A file can be reopened through /proc, and written past the page cache. */
  directIo: process.platform === "linux",
  /** Pipes and sockets can be polled. On Windows, a read takes its buffer before data arrives. */
  nonBlockingIo: !isWindows,
  /** Files have permission bits. On Windows, they inherit the access list of their directory. */
  fileModes: !isWindows,
  /** An ordinary user can create symbolic links. */
  symbolicLinks: !isWindows,
  /** The shell is a POSIX shell, and tools such as bash, env and mkfifo exist. */
  posixShell: !isWindows,
} as const;
