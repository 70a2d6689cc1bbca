import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { expect } from "vitest";

export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const commandMsMax = 300_000;

/** A terminal of somebody who has npm, one version of Node, and nothing of this checkout. */
export class UserShell {
  readonly #folder: string;
  readonly #environment: NodeJS.ProcessEnv;

  /** Makes `folder`. `node` is the path of a binary. */
  constructor(folder: string, { node = process.execPath } = {}) {
    mkdirSync(folder, { recursive: true });
    this.#folder = folder;
    const { PATH = "", ...others } = process.env;
    const path = PATH.split(delimiter).filter((each) => !each.includes("node_modules"));
    const own = Object.entries(others).filter(([name]) => !/^(npm_|NODE_PATH|VITEST)/.test(name));
    this.#environment = {
      ...Object.fromEntries(own),
      PATH: [dirname(node), ...path].join(delimiter),
      npm_config_update_notifier: "false",
    };
  }

  write(name: string, content: string | object): void {
    const text = typeof content === "string" ? content : JSON.stringify(content);
    writeFileSync(join(this.#folder, name), text);
  }

  run(command: string, ...args: string[]): Outcome {
    const options = { cwd: this.#folder, env: this.#environment, timeout: commandMsMax };
    const { error, status, stdout, stderr } = spawnSync(command, args, options);
    if (error !== undefined) throw error;
    return { status, stdout: String(stdout), stderr: String(stderr) };
  }

  /** The stdout of a command that must succeed without a word on stderr. */
  quietly(command: string, ...args: string[]): string {
    const { status, stdout, stderr } = this.run(command, ...args);
    if (status === 0 && stderr === "") return stdout;
    throw new Error(`${command} ended with ${status}\nstdout: ${stdout}\nstderr: ${stderr}`);
  }
}

/** Installs a Node from npm below `scratch`, and returns the path of its binary. */
export function installNode(version: string, { scratch }: { scratch: string }): string {
  if (process.versions.node.startsWith(`${version}.`)) return process.execPath;
  const folder = join(scratch, `node-${version}`);
  const shell = new UserShell(folder);
  shell.write("package.json", { dependencies: { node: version }, allowScripts: { node: true } });
  shell.quietly("npm", "install");
  const node = join(folder, "node_modules/node/bin/node");
  expect(new UserShell(folder, { node }).quietly("node", "--version")).toContain(`v${version}`);
  return node;
}
