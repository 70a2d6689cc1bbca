/** A proxy between a node's listener and everything that connects to it. */
export interface ListenerProxy {
  /** Starts accepting connections. Called just before the node starts. */
  open(): Promise<void>;
  /** Starts refusing connections, as a closed port would. Called when the node has exited. */
  close(): void;
}

/** The listener that a proxy is created for. Both ports are on 127.0.0.1. */
export interface ProxiedListener {
  readonly nodeId: number;
  /** The port that the proxy must listen on. The node advertises only this port. */
  readonly port: number;
  /** The port that the node listens on. */
  readonly targetPort: number;
}
