import { resolve } from "node:path";
import type { LogSink } from "@sordini/base";
import { type AuditSink, disabledAudit } from "@sordini/model";
import { LineOutput } from "@sordini/node-ports/line-output";
import { systemClock, systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import { ServerError } from "@sordini/server-config/server-error";
import { AuditLog, type AuditOutput, queuedBytesMax } from "./audit-log.ts";
import { RotatingFile } from "./rotating-file.ts";

export interface OpenAuditLog {
  readonly sink: AuditSink;
  /** Writes the events that are still pending. */
  close(): Promise<void>;
}

/** Opens the destination that `sordini.audit.log` names. Throws ServerError if that fails. */
export async function openAuditLog(config: ServerConfig, log: LogSink): Promise<OpenAuditLog> {
  const destination = config.settings.get("sordini.audit.log") ?? defaultDestination(config);
  if (destination === "off") return { sink: disabledAudit, close: () => Promise.resolve() };
  const output =
    destination === "stdout" ? openStdout() : await openFile(resolve(destination), config, log);
  const { nodeId } = config;
  const sink = new AuditLog({ nodeId, output, clock: systemClock, timers: systemTimers });
  return { sink, close: () => sink.close() };
}

/** A node without any security knows nothing about its clients that would be worth recording. */
function defaultDestination(config: ServerConfig): "stdout" | "off" {
  const { brokerListeners, controllerListeners, security, acls } = config;
  const hasSecureListener = [...brokerListeners, ...controllerListeners].some(
    ({ name }) => security.protocolOf(name) !== "PLAINTEXT",
  );
  const hasAuthorizer = acls !== undefined;
  const hasHttpLogins = (config.http?.authentication.length ?? 0) > 0;
  return hasSecureListener || hasAuthorizer || hasHttpLogins ? "stdout" : "off";
}

/** The descriptor is never closed, so a restart of the server in this process reuses it. */
let stdout: LineOutput | null = null;

function openStdout(): AuditOutput {
  const output = (stdout ??= new LineOutput({ descriptor: 1, waitingBytesMax: queuedBytesMax }));
  return {
    write: (line) => output.write(line),
    onLinesDropped: (callback) => output.onLinesDropped(callback),
    close: () => Promise.resolve(output.flushBeforeExit()),
  };
}

async function openFile(path: string, config: ServerConfig, log: LogSink): Promise<AuditOutput> {
  const fileBytesMax = config.number("sordini.audit.log.file.bytes");
  const oldFilesMax = config.number("sordini.audit.log.old.files");
  try {
    return await RotatingFile.open({ path, fileBytesMax, oldFilesMax, queuedBytesMax, log });
  } catch (error) {
    throw new ServerError(
      `Cannot open the audit log ${path} (${(error as Error).message}): ` +
        "set sordini.audit.log to a file in a writable directory, to stdout or to off",
    );
  }
}
