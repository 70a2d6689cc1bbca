import { processContext } from "./context.ts";
import { run } from "./run.ts";

process.exitCode = 1; // should the event loop run dry before the command has ended
// Not left to the event loop: after a second Ctrl-C, what the first one left unfinished holds it
// open.
void run(process.argv.slice(2), processContext()).then((code) => process.exit(code));
