import { spawnSync } from "node:child_process";
import { existsSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { installCommit, serverProgramIn } from "@sordini/chaos/install-commit";
import { UsageError } from "../options.ts";
import { inPrivateNetwork } from "./cloud.ts";
import type { Settings } from "./options.ts";
import type { Missing } from "./plan.ts";

/** Returns the programs that are needed but not on the PATH. */
export function findMissingPrograms(): Missing {
  const missing = (name: string, [program = "", ...args]: readonly string[]): string[] =>
    spawnSync(program, args, { stdio: "ignore" }).status === 0 ? [] : [name];
  return {
    forClient: missing("Go 1.27 or newer", ["go", "version"]),
    forKafka: [
      ...missing("Java 25 or newer", ["java", "-version"]),
      ...missing("Maven", ["mvn", "--version"]),
    ],
    forCloud: [
      ...missing("a C compiler", ["cc", "--version"]),
      ...missing("a network namespace with ip, tc and TUN devices", [
        ...inPrivateNetwork,
        "sh",
        "-c",
        "ip tuntap add mode tun && tc qdisc add dev lo clsact",
      ]),
    ],
  };
}

/** The journals and metadata of all clusters take less than this. */
const overheadGb = 2;

/** Throws unless this is Linux and the temporary directory has enough free space. */
export function checkMachine({ diskGb }: Settings): void {
  if (process.platform !== "linux") {
    throw new Error("Measuring needs Linux, for /proc and for evicting files from the page cache");
  }
  const { bavail, bsize } = statfsSync(tmpdir());
  const freeGb = Math.floor((bavail * bsize) / 1e9);
  if (freeGb >= diskGb + overheadGb) return;
  throw new Error(
    `${tmpdir()} has ${freeGb} GB free, but the benchmark needs ${diskGb + overheadGb} GB. ` +
      "Lower --disk-gb, or set TMPDIR to a directory on another disk.",
  );
}

/** Another version of Sordini. Disposing of it deletes it only if it was installed for this run. */
export interface Checkout extends Disposable {
  readonly program: string;
  readonly version: string;
}

/**
 * Finds or installs the version that `--before` names. Throws UsageError if it is neither a
 * checkout nor a commit.
 */
export async function prepareBefore(before: string): Promise<Checkout> {
  const program = serverProgramIn(resolve(before));
  if (existsSync(program)) {
    return { program, version: versionOf(before), [Symbol.dispose]: () => undefined };
  }
  const installed = await installCommit(before);
  if (installed === null) {
    throw new UsageError(
      `--before ${before}: expected the directory of a checkout, or a commit of this repository`,
    );
  }
  const remove = (): void => installed[Symbol.dispose]();
  process.once("exit", remove); // An interrupted command exits without disposing of anything.
  return {
    program: serverProgramIn(installed.directory),
    version: installed.commit,
    [Symbol.dispose]() {
      process.off("exit", remove);
      remove();
    },
  };
}

/** Returns the commit of a checkout, with `-dirty` if it has changes, or "unknown" without git. */
export function versionOf(directory: string): string {
  const args = ["describe", "--always", "--dirty", "--exclude=*"];
  const { status, stdout } = spawnSync("git", args, { cwd: directory, encoding: "utf8" });
  return status === 0 ? stdout.trim() : "unknown";
}
