import { type Endpoint, formatEndpoint } from "./endpoints.ts";
import { RateLimitedLogger, type RateLimitedLoggerOptions } from "./rate-limited-logger.ts";
import type { Millis, NodeId } from "./types.ts";

/** How long the attempts must have failed. An ordinary restart takes less. */
const unreachableMsMin = 30_000;
/** The pause between two warnings about the same node. */
const pauseMs = 300_000;

export interface UnreachableLoggerOptions extends Pick<RateLimitedLoggerOptions, "log" | "now"> {
  /** What the connections are for. */
  readonly purpose: "replication" | "probe" | "raft";
}

/** Logs why the attempts to reach another node have kept failing for long. */
export class UnreachableLogger {
  readonly #options: UnreachableLoggerOptions;
  readonly #warnings: RateLimitedLogger;
  readonly #failures = new Map<NodeId, { readonly firstMs: Millis; readonly lastMs: Millis }>();

  constructor(options: UnreachableLoggerOptions) {
    this.#options = options;
    this.#warnings = new RateLimitedLogger({ ...options, pauseMs });
  }

  /** Records that the node has responded. */
  onReached(nodeId: NodeId): void {
    this.#failures.delete(nodeId);
  }

  /** Records a failed attempt. `endpoint` is undefined if the node has no usable address. */
  onFailed(nodeId: NodeId, endpoint: Endpoint | undefined, reason: string): void {
    const { now, purpose } = this.#options;
    const lastMs = now();
    const previous = this.#failures.get(nodeId);
    // Two failures an hour apart say nothing about the time between them.
    const continues = previous !== undefined && lastMs - previous.lastMs < unreachableMsMin;
    const firstMs = continues ? previous.firstMs : lastMs;
    this.#failures.set(nodeId, { firstMs, lastMs });
    const forMs = Math.round(lastMs - firstMs);
    if (forMs < unreachableMsMin) return;
    this.#warnings.report(String(nodeId), {
      logMessage: "Cannot reach another node",
      fields: { peer: nodeId, at: endpoint && formatEndpoint(endpoint), purpose, reason, forMs },
    });
  }
}
