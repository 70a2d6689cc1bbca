// `npm run task release:version -- VERSION`
import { writeFileSync } from "node:fs";
import { filesAtVersion } from "./version.ts";

const wanted = process.argv.slice(2).join(" ");
if (/^\d+\.\d+\.\d+(-[a-z]+\.\d+)?$/.test(wanted)) {
  for (const [path, text] of filesAtVersion(wanted)) writeFileSync(path, text);
} else {
  process.stderr.write(`Expected a version such as 1.2.3 or 1.2.3-rc.1, but got "${wanted}".\n`);
  process.exitCode = 2;
}
