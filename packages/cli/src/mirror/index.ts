export { back } from "./back.ts";
export { Invocation } from "./invocation.ts";
export { forcePromote, promote } from "./promote.ts";
export { run } from "./run.ts";
export { status } from "./status.ts";
export { verify } from "./verify.ts";
