import { join } from "node:path";
import { inject, onTestFailed, test } from "vitest";
import { runMirrorChaos } from "./mirror-run.ts";
import { cli as sourceCli } from "../../src/restore/programs.ts";

const bundle = inject("bundle");
const cli = bundle === undefined ? sourceCli : join(bundle, "lib/sordini.js");
const runs = (inject("tier") === "nightly" ? [1, 2, 5] : [1]).map((rounds, index) => ({
  rounds,
  seed: inject("seed") + index,
}));

test.each(runs)(
  "a move and a return under kills keep each record once (seed $seed)",
  async (run) => {
    let output = "";
    onTestFailed(() => void process.stderr.write(output));
    const log = (line: string) => (output += `${process.uptime().toFixed(1)} s  ${line}\n`);
    await runMirrorChaos({ ...run, cli, log });
  },
);
