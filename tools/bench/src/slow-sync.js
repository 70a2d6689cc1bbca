// Makes every fsync and fdatasync of a process slower, to imitate a cloud volume. A process loads
// this file with `--import=<its URL>?ms=5`. The delay is a timer, so it lasts up to a millisecond
// longer than asked, and unlike a slow disk it does not occupy a thread of Node's pool.

import fs from "node:fs";

const delayMs = Number(new URL(import.meta.url).searchParams.get("ms"));

for (const name of ["fsync", "fdatasync"]) {
  const sync = fs[name];
  fs[name] = (descriptor, callback) =>
    sync(descriptor, (error) => callAt(performance.now() + delayMs, () => callback(error)));
}

/** Node's timers count whole milliseconds, so one that fires early is set again. */
function callAt(dueMs, callback) {
  const remainingMs = dueMs - performance.now();
  if (remainingMs <= 0) callback();
  else setTimeout(callAt, remainingMs, dueMs, callback);
}
