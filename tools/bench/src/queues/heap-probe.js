// On SIGUSR2, collects garbage and reports the size of the heap on stderr. A process loads this
// file with `--import`.

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc");

process.on("SIGUSR2", () => {
  collectGarbage();
  process.stderr.write(`${JSON.stringify({ heapBytes: process.memoryUsage().heapUsed })}\n`);
});
