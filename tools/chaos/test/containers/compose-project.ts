import { randomUUID } from "node:crypto";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFailed } from "vitest";
import { readComposeFile } from "../../../../scripts/compose/file.ts";
import { docker, imageName, root } from "./engine.ts";

export interface ProjectOptions {
  /** From the root of the repository. Default: docker-compose.yml. */
  readonly file?: string;
  /** Keys of the compose format that are added to every service. */
  readonly everyService?: object;
  /** Definitions of volumes, instead of the file's. */
  readonly volumes?: object;
}

/**
 * One of our compose files, run by `docker compose` itself. The project has a name of its own, so
 * that the containers and volumes that it removes are never those of a developer's cluster.
 */
export class ComposeProject implements AsyncDisposable {
  /** For clients on this machine: the published ports. */
  readonly bootstrap: string;
  readonly services: readonly string[];
  readonly #name = `sordini-test-${randomUUID().slice(0, 8)}`;
  readonly #folder = mkdtempDisposableSync(join(tmpdir(), "sordini-compose-"));
  readonly #files: readonly string[];
  #lastLogs = "";

  /** Inside of a test: if that fails, the end of the containers' logs is printed. */
  constructor({ file = "docker-compose.yml", everyService, volumes }: ProjectOptions = {}) {
    const { services } = readComposeFile(join(root, file));
    const ports = services.flatMap((service) => service.ports);
    this.bootstrap = ports.map(({ hostPort }) => `localhost:${hostPort}`).join(",");
    this.services = services.map(({ name }) => name);
    // Not restarted: that would hide a crash.
    const changes = { image: imageName, restart: "no", ...everyService };
    const changed = Object.fromEntries(this.services.map((name) => [name, changes]));
    const override = join(this.#folder.path, "override.json");
    writeFileSync(override, JSON.stringify({ services: changed, volumes }));
    this.#files = ["--file", file, "--file", override];
    onTestFailed(() => void process.stderr.write(`${this.#lastLogs}\n`));
  }

  get network(): string {
    return `${this.#name}_default`;
  }

  container(service: string): string {
    return `${this.#name}-${service}-1`;
  }

  compose(...args: string[]): Promise<string> {
    return docker("compose", "--project-name", this.#name, ...this.#files, ...args);
  }

  /** Starts what does not run, and waits until every service is healthy. */
  async up(): Promise<void> {
    await this.compose("up", "--wait", "--no-build");
  }

  /** Runs a line of `sh` inside a service's container. */
  shell(service: string, line: string): Promise<string> {
    return docker("exec", this.container(service), "sh", "-c", line);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using _folder = this.#folder;
    const last = [this.compose("logs", "--tail", "25"), this.compose("ps", "--all")];
    this.#lastLogs = await Promise.all(last).then((texts) => texts.join("\n"), String);
    await this.compose("down", "--volumes", "--timeout", "0");
  }
}
