import { setImmediate, setTimeout } from "node:timers/promises";
import { abortable, assert, type LogSink } from "@sordini/base";
import { shutdownMsMax } from "@sordini/broker";
import type { HttpListener } from "@sordini/http";
import { loadKeepingStrictness } from "@sordini/listeners/required-security";
import { cacheLoadedCode } from "@sordini/node-ports/compile-cache";
import { scheduleCompileCacheFlush } from "@sordini/node-ports/flush-compile-cache";
import { LineOutput } from "@sordini/node-ports/line-output";
import { createLog, type ServerLog } from "@sordini/node-ports/log";
import { collectWithinLimit, divideMemoryLimit } from "@sordini/node-ports/memory-limit";
import type { ServerConfig } from "@sordini/server-config";
import { refuseAbandonedBrokers } from "@sordini/server-config/abandoned-brokers";
import { processConfigsOf } from "@sordini/server-config/additional-brokers";
import { ConfigWarnings } from "@sordini/server-config/config-warnings";
import { isInContainer } from "@sordini/server-config/container";
import type { Notice } from "@sordini/server-config/notices";
import { isOperatorError } from "@sordini/server-config/operator-error";
import { type ConfigSources, type RawSettings, readSettings } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { sordiniVersion } from "@sordini/server-config/version";
import { startHeartbeatFile } from "./heartbeat-file.ts";
import { tuneProcess } from "./node-flags.ts";
import { type RunningServer, startServer } from "./server.ts";
import { listenForStop } from "./stop-signals.ts";
import type { SupervisorOptions } from "./supervisor/supervisor.ts";

/** The delay between two attempts to restart. */
const restartRetryMs = 5_000;

export interface RunOptions {
  /** Whether to print Kafka's startup lines too. The default is true only in the image. */
  readonly printsKafkaLines?: boolean;
}

/** Connects one of several brokers to the supervisor that has started its process. */
export interface Supervised {
  /** The position among the server's brokers, starting at 0. */
  readonly index: number;
  /** Receives the line that the supervisor prints once all brokers are ready. */
  readonly onReady: (line: string) => void;
  /** Receives the HTTP listener, if there is one, so that the brokers can share their readiness. */
  readonly onHttpOpen: (http: HttpListener) => void;
}

/**
 * Runs a server until SIGTERM, SIGINT or SIGHUP. Prints one line for each of its nodes to stdout
 * when the server is ready, and logs to stderr. Resolves to the exit code: 0 after a clean
 * shutdown, 1 after an error.
 */
export function runServer(
  sources: ConfigSources,
  { printsKafkaLines = isInContainer(sources.environment) }: RunOptions = {},
): Promise<number> {
  return runProcess(() => readSettings(sources), { printsKafkaLines });
}

/** Runs one of several brokers with the supervisor's settings. Resolves as `runServer` does. */
export function runSupervised(settings: RawSettings, supervised: Supervised): Promise<number> {
  return runProcess(() => settings, { supervised });
}

async function runProcess(
  getSettings: () => RawSettings,
  { printsKafkaLines = false, supervised }: RunOptions & { readonly supervised?: Supervised },
): Promise<number> {
  tuneProcess();
  const stop = listenForStop();
  const { stdout, stderr } = openOutput();
  let prefix = "sordini";
  try {
    const settings = getSettings();
    const { config: first, notices } = await loadKeepingStrictness(settings);
    const configs = processConfigsOf(first);
    const config = configs[supervised?.index ?? 0];
    assert(config !== undefined, "the settings must include this broker");
    if (supervised !== undefined) prefix = `sordini: node ${config.nodeId}`;
    const level = config.text("sordini.log.level");
    const log = createLog(stderr, { level, nodeId: config.nodeId });
    if (supervised === undefined) {
      for (const { level, message } of notices) log[level](message);
      await refuseAbandonedBrokers(first, configs);
    }
    await setImmediate(); // Handles a signal that arrived while the modules were loading.
    if (stop.aborted) return 0;
    const print = (lines: readonly string[]): void => {
      const kafka = printsKafkaLines ? kafkaLines(config) : [];
      for (const line of [...lines, ...kafka]) stdout.write(`${line}\n`);
    };
    const onReady = supervised?.onReady ?? ((line: string) => print([line]));
    const onFatal = (reason: string): void => stderr.write(`${prefix}: ${reason}\n`);
    const reason =
      configs.length > 1 && supervised === undefined
        ? await runSupervisor(configs, { settings, log, stop, onReady: print })
        : await runNode({ config, notices, log, stop, onReady, onFatal }, supervised);
    if (reason === null) return 0;
    onFatal(reason);
    return 1;
  } catch (error) {
    if (!isOperatorError(error)) throw error;
    stderr.write(`${prefix}: ${error.message}\n`);
    return 1;
  }
}

/**
 * Runs a process for each broker, and resolves as `runNode` does. The import is dynamic, so that a
 * server with one broker does not load the supervisor's code.
 */
async function runSupervisor(
  configs: readonly ServerConfig[],
  options: SupervisorOptions & { readonly settings: RawSettings },
): Promise<string | null> {
  const { brokerProcesses, supervise } = await import("./supervisor/index.ts");
  return supervise(await brokerProcesses(configs, options), options);
}

/**
 * Runs a node in this process. Resolves to null after a clean shutdown, and otherwise to the reason
 * for the failure.
 */
async function runNode(
  node: Omit<ServerRun, "http">,
  supervised?: Supervised,
): Promise<string | null> {
  const { config, log, stop } = node;
  log.info("Starting the server", { version: sordiniVersion() });
  divideMemoryLimit(config.number("sordini.broker.count"));
  collectWithinLimit();
  const http = await openHttpListener(config, log);
  if (http !== null) supervised?.onHttpOpen(http);
  const run = () => runOnce({ ...node, http });
  return runWithRestarts(run, { log, stop }).finally(() => http?.close());
}

/** A node without an HTTP listener does not load its code. Throws ServerError. */
async function openHttpListener(config: ServerConfig, log: LogSink): Promise<HttpListener | null> {
  if (config.http === null) return null;
  const { HttpListener } = await import("@sordini/http");
  return HttpListener.open({ config, http: config.http, log });
}

/** Opens stdout and stderr, and flushes stderr when the process exits. */
function openOutput(): Output {
  const stdout = new LineOutput({ descriptor: 1 });
  const stderr = new LineOutput({ descriptor: 2 });
  process.once("exit", () => stderr.flushBeforeExit());
  return { stdout, stderr };
}

interface Output {
  readonly stdout: LineOutput;
  readonly stderr: LineOutput;
}

/**
 * Runs a server and restarts it whenever it requests that. Resolves to null once it is stopped, or
 * to the reason for a fatal failure. An error in the first start is thrown. A failed restart is
 * retried, because the disk space that triggered it may have been used up again. Restarts are at
 * least `retryMs` apart, because a disk may have enough space for a start but not for running
 * (docs/design/storage.md#full-disks).
 */
export async function runWithRestarts(
  run: () => Promise<ServerEnd>,
  { log, stop, retryMs = restartRetryMs }: RestartOptions,
): Promise<string | null> {
  // The loop condition handles an abort.
  const pause = (ms: number) => setTimeout(ms, undefined, { signal: stop }).catch(() => undefined);
  for (let isFirst = true; !stop.aborted;) {
    try {
      const nextStartMs = performance.now() + retryMs;
      const end = await run();
      if (end.kind === "stopped") return null;
      if (end.kind === "failed") return end.reason;
      log.warn("Restarting the server", { reason: end.reason });
      if (!isFirst) await pause(Math.max(0, nextStartMs - performance.now()));
      isFirst = false;
    } catch (error) {
      if (isFirst || !(error instanceof ServerError)) throw error;
      log.warn("Failed to restart the server; retrying", { reason: error.message, retryMs });
      await pause(retryMs);
    }
  }
  return null;
}

interface RestartOptions {
  readonly log: LogSink;
  readonly stop: AbortSignal;
  readonly retryMs?: number;
}

/** The reason why a server stopped. */
export type ServerEnd =
  { readonly kind: "stopped" } | { readonly kind: "failed" | "restart"; readonly reason: string };

/** Starts a server, waits until it must stop, and shuts it down. Throws ServerError. */
export async function runOnce(run: ServerRun): Promise<ServerEnd> {
  const { config, log, stop, http, onReady, onFatal } = run;
  http?.onStarting();
  const logged = run.notices.filter(({ level }) => level === "warn").map(({ message }) => message);
  const warnings = new ConfigWarnings(log, logged);
  const server = await startServer(config, { log, warnings, stop, httpsTls: http?.tls ?? null });
  if (server === null) return { kind: "stopped" };
  http?.onStarted(server.served);
  const endedItself = Promise.race([
    server.failed.then((reason) => ({ kind: "failed", reason }) as const),
    server.wantsRestart.then((reason) => ({ kind: "restart", reason }) as const),
  ]);
  // A listener that stayed on `stop` would keep this server in memory after a restart.
  const ended = abortable(endedItself, stop).catch(() => ({ kind: "stopped" }) as const);
  const isReady = await Promise.race([server.ready.then(() => true), ended.then(() => false)]);
  if (isReady) {
    cacheLoadedCode(); // This cannot wait, because short tests kill their servers within a second.
    onReady(servingLine(server, http?.urls ?? []));
    scheduleCompileCacheFlush();
  }
  const processCount = config.number("sordini.broker.count");
  const heartbeat = isInContainer(process.env)
    ? startHeartbeatFile({ isHealthy: () => isHealthy(server), processCount, log })
    : null;
  const end = await ended;
  heartbeat?.stop();
  http?.onStopping();
  const startMs = performance.now();
  log.info("Stopping the server", { reason: end.kind === "stopped" ? stop.reason : end.reason });
  await shutDown(server, onFatal);
  // If this line is missing from the log, the process was killed.
  log.info("Stopped the server", { afterMs: Math.round(performance.now() - startMs) });
  return end;
}

interface ServerRun {
  readonly config: ServerConfig;
  readonly notices: readonly Notice[];
  readonly log: ServerLog;
  readonly stop: AbortSignal;
  readonly http: HttpListener | null;
  readonly onReady: (line: string) => void;
  /** Reports why the process is about to exit. */
  readonly onFatal: (reason: string) => void;
}

/** Applies the rule of `sordini health`. A controller need not be part of a quorum yet. */
function isHealthy({ served: { broker, isAccepted } }: RunningServer): boolean {
  if (isAccepted?.() === false) return false;
  return broker === null || (!broker.isFenced && broker.offlineDirectories.length === 0);
}

function servingLine({ clusterId, nodeId, endpoints }: RunningServer, urls: string[]): string {
  const listeners = endpoints.map(({ name, host, port }) => `${name}://${host}:${port}`);
  const addresses = [...listeners, ...urls].join(" ");
  return `sordini node ${nodeId} of cluster ${clusterId} is serving ${addresses}`;
}

/**
 * Returns the lines of Kafka's log that Testcontainers and start scripts wait for. A ready broker
 * has been unfenced by the active controller, so a topic can be created on it. Waiting for more
 * brokers would block a script that starts them one after another.
 */
function kafkaLines({ nodeId, isBroker }: ServerConfig): string[] {
  const unfenced = `[Broker id=${nodeId}] Transitioning from RECOVERY to RUNNING.`;
  const started = `[KafkaRaftServer nodeId=${nodeId}] Kafka Server started`;
  return isBroker ? [unfenced, started] : [started];
}

async function shutDown(server: RunningServer, onFatal: ServerRun["onFatal"]): Promise<void> {
  const timeout = globalThis.setTimeout(() => {
    onFatal(`Shutdown did not complete within ${shutdownMsMax} ms; exiting`);
    process.exit(1);
  }, shutdownMsMax);
  await server.stop();
  clearTimeout(timeout);
}
