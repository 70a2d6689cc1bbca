// Vitest runs this module once before the tests that need PostgreSQL and PgBouncer. It adds them to
// the PATH. In CI, it unpacks a missing one into a temporary directory, which needs no root.

import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, globSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

/** Each script runs in the temporary directory, and puts its program into `bin`. */
const installScripts = {
  initdb: `micromamba create --yes --prefix "$PWD/conda" --channel conda-forge postgresql
    ln -s "$PWD/conda/bin/initdb" "$PWD/conda/bin/postgres" bin`,
  pgbouncer: `mkdir -p lists/partial
    apt="apt-get -o Dir::State::Lists=$PWD/lists -o Dir::Cache=$PWD"
    $apt update
    $apt download $($apt --simulate --no-install-recommends install pgbouncer |
      awk '$1 == "Inst" && $2 ~ /^(pgbouncer|lib)/ { print $2 }')
    for file in *.deb; do dpkg --extract "$file" .; done
    libraries=$(echo "$PWD"/usr/lib/*-linux-gnu)
    printf '#!/bin/sh\\nLD_LIBRARY_PATH=%s exec %s "$@"\\n' \\
      "$libraries" "$PWD/usr/sbin/pgbouncer" >wrapper
    chmod 755 wrapper && ./wrapper --version && mv wrapper bin/pgbouncer`,
};

/** Returns the function that removes what it has installed. */
export function setup(): () => void {
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-programs-"));
  chmodSync(directory.path, 0o755); // Neither program runs as root.
  const path = [
    ...(process.env["PATH"] ?? "").split(delimiter),
    spawnSync("pg_config", ["--bindir"], { encoding: "utf8" }).stdout?.trim() ?? "",
    ...globSync("/usr/lib/postgresql/*/bin"),
    "/usr/sbin",
    join(directory.path, "bin"),
  ].filter((each) => each !== "");
  process.env["PATH"] = path.join(delimiter);
  for (const [program, script] of Object.entries(installScripts)) {
    const isFound = (): boolean => path.some((each) => existsSync(join(each, program)));
    let reason = "";
    if (!isFound() && process.env["CI"]) {
      const options = { cwd: directory.path, encoding: "utf8", timeout: 300_000 } as const;
      const { stderr } = spawnSync("sh", ["-ec", `mkdir -p bin\n${script}`], options);
      reason = ` It could not be installed: ${stderr?.trim().split("\n").at(-1)}`;
    }
    if (isFound()) continue;
    const tests = program === "initdb" ? "ALL tests of PostgreSQL" : "the test of PgBouncer";
    process.stderr.write(`\nSKIPPED: ${tests}, because ${program} is not on the PATH.${reason}\n`);
  }
  return () => directory.remove();
}
