import type { Hono } from "hono";
import type { HttpRequest } from "../http-server.ts";
import type { AppEnv } from "./admit.ts";
import type { ConsoleApp } from "./console-app.ts";
import type { Users, UsersOptions } from "./users.ts";

/** Serves the console and the schema registry. Each loads on its first request. */
export class Apps {
  readonly #options: UsersOptions;
  readonly #users: Users;
  #console: Promise<ConsoleApp> | null = null;
  #registry: Promise<Hono<AppEnv>> | null = null;

  constructor(users: Users, options: UsersOptions) {
    this.#options = options;
    this.#users = users;
  }

  async serveConsole({ req, env }: HttpRequest): Promise<Response> {
    this.#console ??= import("./console-app.ts").then(({ createConsoleApp }) =>
      createConsoleApp(this.#users, this.#options),
    );
    return (await this.#console).routes.fetch(req.raw, env);
  }

  async serveRegistry({ req, env }: HttpRequest): Promise<Response> {
    this.#registry ??= import("./registry-app.ts").then(({ createRegistryApp }) =>
      createRegistryApp(this.#users, this.#options),
    );
    return (await this.#registry).fetch(req.raw, env);
  }

  /** Aborts the console's calls. */
  async close(): Promise<void> {
    await (await this.#console)?.close();
  }
}
