// Sets the V8 flag that servers also use, and so must be the benchmark's first import. Without the
// flag, Node 24 collects garbage too often in any process that allocates many Buffers (see README).

import { setFlagsFromString } from "node:v8";

export const clientFlags = "--external-memory-accounted-in-global-limit";

setFlagsFromString(clientFlags);
