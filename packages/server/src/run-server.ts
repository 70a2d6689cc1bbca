import { setImmediate, setTimeout } from "node:timers/promises";
import type { LogSink } from "@sordini/base";
import { keepLoaded } from "./compile-cache.ts";
import { ConfigError } from "./config/load.ts";
import { PropertiesError } from "./config/properties.ts";
import { type ConfigSources, readConfigResolvingHosts } from "./config/read.ts";
import type { ServerConfig } from "./config/server-config.ts";
import { keepCompiled } from "./keep-compiled.ts";
import { collectWithinLimit } from "./memory-limit.ts";
import { tuneProcess } from "./node-flags.ts";
import { LineOutput } from "./ports/line-output.ts";
import { createLog, type ServerLog } from "./ports/log.ts";
import { type RunningServer, startServer } from "./server.ts";
import { ServerError } from "./server-error.ts";
import { listenForStop, whenStopped } from "./stop-signals.ts";

/** Controlled shutdown gives up after this long: what orchestrators wait before they kill. */
const shutdownMsMax = 30_000;
/** Between two attempts to start anew. */
const restartRetryMs = 5_000;

/**
 * Runs a server until SIGTERM, SIGINT or SIGHUP. Prints one line on stdout once it serves, log
 * lines and errors on stderr. Resolves to the exit code: 0 after a clean shutdown, 1 after an
 * error.
 */
export async function runServer(sources: ConfigSources): Promise<number> {
  tuneProcess();
  collectWithinLimit();
  const stop = listenForStop();
  const output = openOutput();
  const { stderr } = output;
  try {
    const { config, notices } = await readConfigResolvingHosts(sources);
    const level = config.text("sordini.log.level");
    const log = createLog(stderr, { level, nodeId: config.nodeId });
    for (const { level, text } of notices) log[level](text);
    await setImmediate(); // a signal that came while modules were loaded is heard now
    if (stop.aborted) return 0;
    const reason = await runToTheEnd(() => runOnce({ config, log, stop, output }), { log, stop });
    if (reason === null) return 0;
    stderr.write(`sordini: ${reason}\n`);
    return 1;
  } catch (error) {
    if (!isUsersMistake(error)) throw error;
    stderr.write(`sordini: ${(error as Error).message}\n`);
    return 1;
  }
}

/** Where a server's words go, also its last ones. */
function openOutput(): Output {
  const stdout = new LineOutput({ descriptor: 1 });
  const stderr = new LineOutput({ descriptor: 2 });
  process.once("exit", () => stderr.lastWords());
  return { stdout, stderr };
}

interface Output {
  readonly stdout: LineOutput;
  readonly stderr: LineOutput;
}

/**
 * Runs a server, and anew as often as it wants. Resolves to null once it was stopped, else to why
 * it cannot go on. Throws what the first start throws: later ones are tried again, since who had
 * waited for room may find that somebody else has taken it meanwhile (docs/adr/0018).
 */
export async function runToTheEnd(
  run: () => Promise<ServerEnd>,
  { log, stop, retryMs = restartRetryMs }: RunToTheEndOptions,
): Promise<string | null> {
  for (let isFirst = true; !stop.aborted; ) {
    try {
      const end = await run();
      if (end.kind === "stopped") return null;
      if (end.kind === "failed") return end.reason;
      log.warn("starts anew", { reason: end.reason });
      isFirst = false;
    } catch (error) {
      if (isFirst || !(error instanceof ServerError)) throw error;
      log.warn("cannot start anew yet", { reason: error.message, againInMs: retryMs });
      const pause = setTimeout(retryMs, undefined, { signal: stop });
      await pause.catch(() => undefined); // the loop looks whether it was stopped
    }
  }
  return null;
}

interface RunToTheEndOptions {
  readonly log: LogSink;
  readonly stop: AbortSignal;
  readonly retryMs?: number;
}

/** How a server came to its end. */
export type ServerEnd =
  | { readonly kind: "stopped" }
  | { readonly kind: "failed" | "restart"; readonly reason: string };

/** From a start to the end of what was started; throws what a user can mend. */
async function runOnce({ config, log, stop, output }: ServerRun): Promise<ServerEnd> {
  const server = await startServer(config, { log, stop });
  if (server === null) return { kind: "stopped" };
  const ended: Promise<ServerEnd> = Promise.race([
    whenStopped(stop).then(() => ({ kind: "stopped" }) as const),
    server.failed.then((reason) => ({ kind: "failed", reason }) as const),
    server.wantsRestart.then((reason) => ({ kind: "restart", reason }) as const),
  ]);
  const serves = await Promise.race([server.ready.then(() => true), ended.then(() => false)]);
  if (serves) {
    keepLoaded(); // at once: the servers of a short test are killed within their first second
    output.stdout.write(`${servingLine(server)}\n`);
    keepCompiled();
  }
  const end = await ended;
  const startMs = performance.now();
  log.info("stopping", { reason: end.kind === "stopped" ? stop.reason : end.reason });
  await shutDown(server, output.stderr);
  // What is not followed by this was killed.
  log.info("stopped", { afterMs: Math.round(performance.now() - startMs) });
  return end;
}

interface ServerRun {
  readonly config: ServerConfig;
  readonly log: ServerLog;
  readonly stop: AbortSignal;
  readonly output: Output;
}

function servingLine({ clusterId, nodeId, endpoints }: RunningServer): string {
  const places = endpoints.map(({ name, host, port }) => `${name}://${host}:${port}`).join(" ");
  return `sordini node ${nodeId} of cluster ${clusterId} serves ${places}`;
}

async function shutDown(server: RunningServer, stderr: LineOutput): Promise<void> {
  const tooLate = globalThis.setTimeout(() => {
    stderr.write(`sordini: no clean shutdown within ${shutdownMsMax} ms, giving up\n`);
    process.exit(1);
  }, shutdownMsMax);
  await server.stop();
  clearTimeout(tooLate);
}

function isUsersMistake(error: unknown): boolean {
  return (
    error instanceof ConfigError || error instanceof PropertiesError || error instanceof ServerError
  );
}
