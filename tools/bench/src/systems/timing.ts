/** A benchmark may wait for minutes, and polls often because it also times its waits. */
export const waitLimits = { maxMs: 600_000, pollMs: 10 } as const;

/** Returns the seconds that `action` takes. */
export async function timed(action: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await action();
  return (performance.now() - startedMs) / 1000;
}
