import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { expect } from "vitest";

export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const commandMsMax = 600_000;

/**
 * A user's shell, with npm and one version of Node but without access to this checkout's modules.
 */
export class UserShell {
  readonly #directory: string;
  readonly #environment: NodeJS.ProcessEnv;

  /** Creates the working directory. `node` is the path of the Node binary to use. */
  constructor(directory: string, { node = process.execPath } = {}) {
    mkdirSync(directory, { recursive: true });
    this.#directory = directory;
    const { PATH = "", ...others } = process.env;
    const path = PATH.split(delimiter).filter((each) => !each.includes("node_modules"));
    const own = Object.entries(others).filter(
      ([name]) => !/^(npm_|NODE_PATH|NODE_COMPILE|VITEST)/.test(name),
    );
    this.#environment = {
      ...Object.fromEntries(own),
      PATH: [dirname(node), ...path].join(delimiter),
      XDG_CONFIG_HOME: join(directory, ".config"),
      // Yarn 1 would otherwise install its cached copy of an earlier tarball.
      XDG_CACHE_HOME: join(directory, ".cache"),
      npm_config_update_notifier: "false",
      npm_config_audit: "false",
    };
  }

  write(name: string, content: string | object): void {
    const text = typeof content === "string" ? content : JSON.stringify(content);
    writeFileSync(join(this.#directory, name), text);
  }

  run(command: string, ...args: string[]): Outcome {
    const options = { cwd: this.#directory, env: this.#environment, timeout: commandMsMax };
    const { error, status, stdout, stderr } = spawnSync(command, args, options);
    if (error !== undefined) throw error;
    return { status, stdout: String(stdout), stderr: String(stderr) };
  }

  /** Runs a command while this process keeps serving requests. Rejects if it fails. */
  runInBackground(command: string, ...args: string[]): Promise<void> {
    const options = { cwd: this.#directory, env: this.#environment, timeout: commandMsMax };
    return new Promise((resolve, reject) => {
      execFile(command, args, options, (error, stdout) =>
        error === null ? resolve() : reject(new Error(`${error.message}\nstdout: ${stdout}`)),
      );
    });
  }

  /** Starts a command that runs until it is disposed. `output` returns what it has printed. */
  start(command: string, ...args: string[]) {
    const child = spawn(command, args, { cwd: this.#directory, env: this.#environment });
    const closed = once(child, "close");
    let output = "";
    for (const each of [child.stdout, child.stderr]) each.on("data", (data) => (output += data));
    return {
      output: () => output,
      async [Symbol.asyncDispose]() {
        child.kill();
        await closed;
      },
    };
  }

  /** Runs a command and returns its stdout. Throws if it fails or writes to stderr. */
  runCleanly(command: string, ...args: string[]): string {
    const { status, stdout, stderr } = this.run(command, ...args);
    if (status === 0 && stderr === "") return stdout;
    throw new Error(`${command} exited with ${status}\nstdout: ${stdout}\nstderr: ${stderr}`);
  }
}

/** Installs a Node version from npm under `scratch`, and returns the path of its binary. */
export function installNode(version: string, { scratch }: { scratch: string }): string {
  if (process.versions.node.startsWith(`${version}.`)) return process.execPath;
  const directory = join(scratch, `node-${version}`);
  const node = join(directory, "node_modules/node/bin/node");
  if (existsSync(node)) return node;
  const shell = new UserShell(directory);
  shell.write("package.json", { dependencies: { node: version }, allowScripts: { node: true } });
  shell.runCleanly("npm", "install");
  expect(new UserShell(directory, { node }).runCleanly("node", "--version")).toContain(
    `v${version}`,
  );
  return node;
}
