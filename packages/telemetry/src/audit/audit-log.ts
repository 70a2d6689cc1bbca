import { bounded, type Clock, type NodeId, type Timer, type Timers } from "@sordini/base";
import type { AuditEvent, AuditSink } from "@sordini/model";
import { type AuditEntry, EventAggregator, type FoldLimits } from "./event-aggregator.ts";

/** Repeats of an event are counted for this long, and then written as one line. */
export const foldWindowMs = 60_000;
export const foldLimits: FoldLimits = { linesPerSourceMax: 100, linesPerCategoryMax: 2_000 };
/** The capacity of an output's queue. It holds the lines of the largest admin request. */
export const queuedBytesMax = 16 << 20;

/** The longest rule or detail. It may hold several names, such as the parts of an ACL. */
const descriptionLengthMax = 1_000;

/** The destination of the audit log. It has a bounded queue, and never blocks or throws. */
export interface AuditOutput {
  write(line: string): void;
  /** Sets the callback that receives the number of dropped lines once writing works again. */
  onLinesDropped(callback: (count: number) => void): void;
  /** Writes what is queued, as far as that is possible. */
  close(): Promise<void>;
}

export interface AuditLogOptions {
  readonly nodeId: NodeId;
  readonly output: AuditOutput;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Writes audit events as JSON lines. */
export class AuditLog implements AuditSink {
  readonly #options: AuditLogOptions;
  readonly #aggregator = new EventAggregator(foldLimits);
  #window: Timer | null = null;
  #isClosed = false;

  constructor(options: AuditLogOptions) {
    this.#options = options;
    options.output.onLinesDropped((count) => this.#write({ type: "dropped", count }));
  }

  record(event: AuditEvent): void {
    if (this.#isClosed) return;
    const entry = withBoundedText(event);
    if (needsOwnLine(event) || this.#admit(entry)) this.#write(entry);
  }

  /** Writes the pending counts and the queued lines. Later events are ignored. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#endWindow();
    await this.#options.output.close();
  }

  #admit(event: AuditEvent): boolean {
    this.#window ??= this.#options.timers.after(foldWindowMs, () => this.#endWindow());
    return this.#aggregator.admit(event);
  }

  #endWindow(): void {
    this.#window?.cancel();
    this.#window = null;
    for (const entry of this.#aggregator.endWindow()) this.#write(entry);
  }

  #write(entry: AuditEntry | { readonly type: "dropped"; readonly count: number }): void {
    const { nodeId, output, clock } = this.#options;
    const time = new Date(clock.wallMs()).toISOString();
    output.write(`${JSON.stringify({ time, node: nodeId, ...entry })}\n`);
  }
}

/** No change that may have taken effect is folded, because the order of changes matters. */
function needsOwnLine({ type, result, isRoutine = false }: AuditEvent): boolean {
  return type === "change" && (result === "success" || result === "unknown") && !isRoutine;
}

/** Copies only the known fields, in a fixed order, and shortens those that a client can choose. */
function withBoundedText(event: AuditEvent): AuditEvent {
  const { type, result, principal, address, listener, operation, resource, rule, detail } = event;
  return {
    type,
    result,
    principal: principal === null ? null : bounded(principal),
    address,
    listener,
    operation: bounded(operation),
    ...(resource === undefined ? {} : { resource: bounded(resource) }),
    ...(rule === undefined ? {} : { rule: shortened(rule) }),
    ...(detail === undefined ? {} : { detail: shortened(detail) }),
    ...(event.error === undefined ? {} : { error: event.error }),
  };
}

function shortened(description: string): string {
  if (description.length <= descriptionLengthMax) return description;
  return `${description.slice(0, descriptionLengthMax).toWellFormed()}...`;
}
