// The entry point that bin/server.js loads. It behaves like `sordini server` but does not load the
// other commands, which saves memory when `sordini dev` or a test starts many processes.
import type { Socket } from "node:net";
import { parseArgs } from "node:util";
import { runServer } from "./run-server.ts";

const { values } = parseArgs({
  options: {
    config: { type: "string" },
    override: { type: "string", multiple: true },
    "end-with-stdin": { type: "boolean" },
  },
});
if (values.config === undefined) {
  process.stderr.write(
    "usage: server.js --config FILE [--override key=value]... [--end-with-stdin]\n",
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
void runServer({
  configFile: values.config,
  overrides: values.override ?? [],
  environment: process.env,
  // After a failed start, open handles would keep the process alive.
}).then((code) => process.exit(code));
