// The entry point that bin/server.js loads. It behaves like `sordini server` but does not load the
// other commands, which saves memory when `sordini dev` or a test starts many processes.
import type { Socket } from "node:net";
import { parseArgs } from "node:util";
import { overridesOf } from "./config/read.ts";
import { runServer, type Supervised } from "./run-server.ts";

const { values } = parseArgs({
  options: {
    config: { type: "string" },
    override: { type: "string", multiple: true },
    brokers: { type: "string" },
    "broker-index": { type: "string" },
    "end-with-stdin": { type: "boolean" },
  },
});
if (values.config === undefined) {
  process.stderr.write(
    "usage: server.js --config FILE [--brokers N] [--override key=value]... [--end-with-stdin]\n",
  );
  process.exit(2);
}
// Stdin closes when the parent process dies. A server started by a test must not outlive it.
if (values["end-with-stdin"] === true) {
  const stdin = process.stdin as Socket;
  stdin.resume();
  stdin.unref();
  stdin.once("close", () => process.exit(1));
}
process.exitCode = 1; // This applies if the event loop empties before the server has stopped.
const index = values["broker-index"];
void runServer(
  { configFile: values.config, overrides: overridesOf(values), environment: process.env },
  { supervised: index === undefined ? undefined : joinSupervisor(Number(index)) },
  // After a failed start, open handles would keep the process alive.
).then((code) => process.exit(code));

/**
 * The IPC channel closes when the supervisor dies. The broker then exits at once, as if it had been
 * killed too, so that the next supervisor finds its ports and its directory free.
 */
function joinSupervisor(index: number): Supervised {
  process.once("disconnect", () => process.exit(1));
  if (!process.connected) process.exit(1);
  return { index, onReady: (line) => process.send?.(line) };
}
