import type { LogSink } from "@sordini/base";
import { type Logger, pino } from "pino";
import type { LineOutput } from "./line-output.ts";

export interface ServerLog extends LogSink {
  /** Changes the level to a value of `sordini.log.level`. */
  setLevel(level: string): void;
}

/** Creates a logger that writes JSON lines to `output`. */
export function createLog(
  output: LineOutput,
  { level, nodeId }: { readonly level: string; readonly nodeId: number },
): ServerLog {
  const logger = pino({ level, base: { node: nodeId } }, output);
  output.onLinesDropped((lines) =>
    logger.warn({ lines }, "Dropped log lines that could not be written"),
  );
  return {
    ...sinkOf(logger),
    setLevel: (level) => {
      logger.level = level;
    },
  };
}

function sinkOf(logger: Logger): LogSink {
  return {
    debug: (message, fields) => logger.debug(fields ?? {}, message),
    info: (message, fields) => logger.info(fields ?? {}, message),
    warn: (message, fields) => logger.warn(fields ?? {}, message),
    error: (message, fields) => logger.error(fields ?? {}, message),
  };
}
