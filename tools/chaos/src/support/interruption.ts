export interface Closeable {
  close(): Promise<void>;
}

/**
 * Closes the cluster on SIGINT or SIGTERM, so that no child process is left behind. Disposing of
 * the result removes the signal handlers.
 */
export function closeOnInterrupt(cluster: Closeable): Disposable {
  const signals = ["SIGINT", "SIGTERM"] as const;
  const end = (): void => {
    void cluster.close().finally(() => process.exit(130));
  };
  for (const signal of signals) process.once(signal, end);
  return {
    [Symbol.dispose]() {
      for (const signal of signals) process.off(signal, end);
    },
  };
}
