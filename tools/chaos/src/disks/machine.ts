/** A node of Sordini or of Apache Kafka, as the faults that apply to both see it. */
export interface Machine {
  readonly nodeId: number;
  readonly dataDirectory: string;
  /** It is undefined while the node is down. */
  readonly pid: number | undefined;
  /** Sends SIGKILL and resolves once the process has exited. */
  kill(): Promise<void>;
  /** Resolves once the node is serving. */
  start(): Promise<void>;
}

/** Returns the process id. Throws if the node is down. */
export function pidOf({ nodeId, pid }: Machine): number {
  if (pid === undefined) throw new Error(`Node ${nodeId} has exited unexpectedly`);
  return pid;
}
