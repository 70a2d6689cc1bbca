// Reports the live memory on stderr after SIGURG. A node loads this file with `--import`.

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc");

process.on("SIGURG", () => {
  // The second collection waits until the first has freed its buffers.
  collectGarbage();
  collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  process.stderr.write(`liveBytes ${heapUsed + external}\n`);
});
