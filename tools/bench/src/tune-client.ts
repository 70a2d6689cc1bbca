// Sets a V8 flag that servers also use. This module must be the benchmark's first import. Without
// the flag, Node collects garbage too often in any process that allocates many Buffers (see the
// README).

import { setFlagsFromString } from "node:v8";

export const clientFlags = "--external-memory-accounted-in-global-limit";

setFlagsFromString(clientFlags);
