/** Adds `delayMs` to every sync of the Node processes that this process starts from now on. */
export function delaySyncs(delayMs: number): void {
  if (delayMs === 0) return;
  const preload = new URL("./slow-sync.js", import.meta.url);
  preload.searchParams.set("ms", String(delayMs));
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --import=${preload.href}`;
}
