import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

export const root = join(import.meta.dirname, "../../../..");
export const imageName = "sordini-under-test";

/** Runs `docker` and returns its trimmed stdout. Rejects with its stderr on failure. */
export async function docker(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)("docker", args, { cwd: root, maxBuffer: 64 << 20 });
  return stdout.trim();
}

/** Returns true if Docker Compose 2 works. Otherwise prints that `what` is skipped. */
export async function hasEngineFor(what: string): Promise<boolean> {
  try {
    await docker("compose", "ls");
    return true;
  } catch (error) {
    process.stderr.write(
      `SKIPPED: ${what}: this needs a container engine and \`docker compose\`. ${String(error)}\n`,
    );
    return false;
  }
}

/** Builds deploy/Dockerfile as `imageName`. */
export async function buildImage(): Promise<void> {
  await docker("build", "--force-rm", "--file", "deploy/Dockerfile", "--tag", imageName, ".");
}

/** The fields of `docker inspect` that the tests use. */
export interface Inspection {
  readonly RestartCount: number;
  readonly State: {
    readonly Status: string;
    readonly ExitCode: number;
    readonly OOMKilled: boolean;
    readonly StartedAt: string;
    readonly Health: { readonly Log: readonly { ExitCode: number; End: string }[] };
  };
}

export async function inspect(container: string): Promise<Inspection> {
  return JSON.parse(await docker("inspect", "--format", "{{json .}}", container)) as Inspection;
}
