// Anyone who can write to the compile cache can run code in this process. Node's default cache is
// in the temporary directory, where another user may have created it first, so this module enables
// a cache only in a directory that is private to the current user.
import { lstatSync, mkdirSync } from "node:fs";
import module from "node:module"; // A named import would fail before the version check on old Node.
import { tmpdir } from "node:os";
import { join } from "node:path";

const uid = process.geteuid?.(); // Undefined on Windows, where each user has a temporary directory.
const directory = join(tmpdir(), `node-compile-cache-${uid ?? "own"}`);
// If NODE_COMPILE_CACHE is set, Node has already enabled the cache. Deno has no such cache.
if (!process.env.NODE_COMPILE_CACHE && isPrivate()) module.enableCompileCache?.(directory);

function isPrivate() {
  try {
    mkdirSync(directory, { mode: 0o700 });
  } catch (error) {
    if (error.code !== "EEXIST") return false; // Without a cache, startup is only slower.
  }
  const stats = lstatSync(directory);
  if (uid === undefined) return stats.isDirectory();
  return stats.isDirectory() && stats.uid === uid && (stats.mode & 0o077) === 0;
}
