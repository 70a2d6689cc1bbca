// Each installer reuses an existing installation. For a program, it returns what to add to PATH.

import { existsSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { installDirectory, run } from "./install.ts";

export interface PythonPackage {
  readonly name: string;
  readonly version: string;
  /** The arguments of `pip install`: the library at that version, and its codecs. */
  readonly requirements: readonly string[];
  /** The Python version, such as `3.12`, for a package that needs an older one than `python3`. */
  readonly pythonVersion?: string;
}

/** Installs a package in its own virtual environment, and returns its Python interpreter. */
export async function installPythonPackage({
  name,
  version,
  requirements,
  pythonVersion,
}: PythonPackage): Promise<string> {
  const directory = installDirectory(`${name}-${version}`);
  const python = join(directory, "bin", "python");
  if (!existsSync(join(directory, "installed"))) {
    await run(await installPython(pythonVersion), ["-m", "venv", "--clear", directory]);
    await run(python, ["-m", "pip", "install", "--quiet", ...requirements]);
    await run("touch", [join(directory, "installed")]);
  }
  return python;
}

/** Returns the machine's Python interpreter, or installs the given version from conda-forge. */
async function installPython(version: string | undefined): Promise<string> {
  if (version === undefined) return "python3";
  return join(await installCondaProgram(`python=${version}`), "python3");
}

/** Installs a program from PyPI in its own virtual environment. */
export async function installPythonProgram(
  program: Omit<PythonPackage, "requirements">,
): Promise<string> {
  const requirements = [`${program.name}==${program.version}`];
  return dirname(await installPythonPackage({ ...program, requirements }));
}

/** Installs a package from conda-forge, such as `rclone=1.73.3`, in its own environment. */
export async function installCondaProgram(requirement: string): Promise<string> {
  const prefix = join(installDirectory("conda"), requirement.replace("=", "-"));
  if (!existsSync(join(prefix, "bin"))) {
    const options = ["--yes", "--prefix", prefix, "--channel", "conda-forge"];
    await run("micromamba", ["create", ...options, requirement]);
  }
  return join(prefix, "bin");
}

/**
 * Finds the machine's PostgreSQL. Its server refuses to run as root, so root gets wrappers that
 * start it in a user namespace, where it has another user id but can still use root's files.
 */
export async function installPostgres(): Promise<readonly string[]> {
  const programs = (await run("pg_config", ["--bindir"])).trim();
  if (process.getuid?.() !== 0) return [programs];
  const wrappers = installDirectory("postgres-wrappers");
  for (const name of ["initdb", "postgres"]) {
    const script = `#!/bin/sh\nexec unshare --map-user=65534 '${join(programs, name)}' "$@"\n`;
    writeFileSync(join(wrappers, name), script, { mode: 0o755 });
  }
  return [wrappers, programs];
}
