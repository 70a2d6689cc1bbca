// Whoever can write to the cache decides what runs. Node's default lies in the folder for temporary
// files, where any user may have made it first: so ours is used only if it is ours alone.
import { lstatSync, mkdirSync } from "node:fs";
import module from "node:module"; // not by name: an old Node is to get as far as to be told so
import { tmpdir } from "node:os";
import { join } from "node:path";

const uid = process.geteuid?.(); // none on Windows, where each user has a temporary folder
const folder = join(tmpdir(), `node-compile-cache-${uid ?? "own"}`);
// With that variable Node has enabled it already.
if (!process.env.NODE_COMPILE_CACHE && isPrivate()) module.enableCompileCache(folder);

function isPrivate() {
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    if (error.code !== "EEXIST") return false; // without a cache a start is only slower
  }
  const found = lstatSync(folder);
  if (uid === undefined) return found.isDirectory();
  return found.isDirectory() && found.uid === uid && (found.mode & 0o077) === 0;
}
