// `npm run task audit [-- FLAG...]` runs `npm audit` on the libraries that we ship or bundle with.
import { spawnSync } from "node:child_process";
import { npmCommand } from "@sordini/platform";
import { root } from "./checkout.ts";

const scope = ["--omit=dev", "--workspace=packages", "--workspace=tools/release"];
const command = npmCommand(["audit", ...scope, ...process.argv.slice(2)]);
const { error, status } = spawnSync(...command, { cwd: root, stdio: "inherit" });
if (error !== undefined) throw error;
process.exitCode = status ?? 1;
