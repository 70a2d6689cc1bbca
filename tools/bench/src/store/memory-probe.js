// Reports the live memory on stderr after SIGURG. A node loads this file with `--import`.

process.on("SIGURG", () => {
  // The second collection waits until the first has freed its buffers.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  process.stderr.write(`liveBytes ${heapUsed + external}\n`);
});
