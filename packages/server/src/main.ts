// The entry point that bin/server.js loads. It behaves like `sordini server` but does not load the
// other commands, which saves memory when `sordini dev` or a test starts many processes.
import { once } from "node:events";
import type { Socket } from "node:net";
import { parseArgs } from "node:util";
import type { HttpListener } from "@sordini/http";
import type { ReadinessReport } from "@sordini/http/other-brokers";
import { supports } from "@sordini/platform";
import { overridesOf } from "@sordini/server-config/overrides";
import type { Property } from "@sordini/server-config/properties";
import { runServer, runSupervised } from "./run-server.ts";
import { requestStop } from "./stop-signals.ts";

const { values } = parseArgs({
  options: {
    config: { type: "string" },
    override: { type: "string", multiple: true },
    brokers: { type: "string" },
    "broker-index": { type: "string" },
    "end-with-stdin": { type: "boolean" },
  },
});
// Stdin closes when the parent process dies. A server started by a test must not outlive it.
// Any input requests a controlled shutdown, because Windows has no SIGTERM.
if (values["end-with-stdin"] === true) {
  const stdin = process.stdin as Socket;
  stdin.on("data", requestStop);
  stdin.unref?.(); // Deno does not have this method.
  stdin.once("close", () => process.exit(1));
}
process.exitCode = 1; // This applies if the event loop empties before the server has stopped.
// After a failed start, open handles would keep the process alive.
void run().then((code) => process.exit(code));

async function run(): Promise<number> {
  const { config: configFile, "broker-index": index } = values;
  if (index !== undefined) return joinSupervisor(Number(index));
  if (configFile !== undefined) {
    return runServer({ configFile, overrides: overridesOf(values), environment: process.env });
  }
  process.stderr.write(
    "usage: server.js --config FILE [--brokers N] [--override key=value]... [--end-with-stdin]\n",
  );
  return 2;
}

/**
 * Runs a broker with the settings that arrive on the IPC channel. That channel closes when the
 * supervisor dies. The broker then exits at once, as if it had been killed too, so that the next
 * supervisor finds its ports and its directory free.
 */
async function joinSupervisor(index: number): Promise<number> {
  process.once("disconnect", () => process.exit(1));
  if (!process.connected) return 1;
  process.on("message", (message) => {
    if (message === "stop") requestStop();
  });
  // On Windows, this process shares the supervisor's console, and must leave Ctrl-C to it.
  if (!supports.signals) process.removeAllListeners("SIGINT").on("SIGINT", () => undefined);
  const [properties] = (await once(process, "message")) as [readonly Property[]];
  const onReady = (line: string): void => void process.send?.(line);
  const onHttpOpen = index === 0 ? receiveReadiness : sendReadiness;
  return runSupervised({ properties, environment: process.env }, { index, onReady, onHttpOpen });
}

function receiveReadiness(http: HttpListener): void {
  process.on("message", (message: "stop" | ReadinessReport) => {
    if (message !== "stop") http.otherBrokers.onReport(message);
  });
}

/** Sending fails only if the supervisor is gone, which ends this process too. */
function sendReadiness(http: HttpListener): void {
  http.reportReadiness((report, onSent) => void process.send?.(report, onSent));
}
