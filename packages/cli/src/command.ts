import { Command } from "commander";
import type { Admin, ClientApi } from "@sordini/client";
import { duration } from "./arguments.ts";
import { withConnectionOptions } from "./connection/options.ts";
import { resolveConnection } from "./connection/resolve.ts";
import type { Context } from "./context.ts";
import { waitingLines } from "./output/waiting.ts";
import { type WatchOptions, watch, withWatch } from "./watch.ts";

/** Creates a command whose `--help` ends with examples. */
export function describedCommand(
  name: string,
  { summary, examples }: { readonly summary: string; readonly examples: readonly string[] },
): Command {
  const lines = examples.map((example) => `  ${example}`).join("\n");
  return withDebug(new Command(name).description(summary)).addHelpText(
    "after",
    `\nExamples:\n${lines}`,
  );
}

/** Creates a command that connects to a cluster. */
export function clusterCommand(
  name: string,
  about: { readonly summary: string; readonly examples: readonly string[] },
): Command {
  return withConnectionOptions(describedCommand(name, about)).addHelpText(
    "after",
    "\nFor TLS, logins and profiles, see the connection options in `sordini --help`.",
  );
}

/** Creates a command that sends admin requests and accepts `--timeout`. */
export function adminCommand(
  name: string,
  about: { readonly summary: string; readonly examples: readonly string[] },
): Command {
  const help = "How long to wait for the cluster to respond (default: 30s)";
  return clusterCommand(name, about).option("--timeout <time>", help, duration);
}

/** Creates an admin command that accepts `--watch`. */
export function watchableCommand(
  name: string,
  about: { readonly summary: string; readonly examples: readonly string[] },
): Command {
  return withWatch(adminCommand(name, about));
}

export function withDebug(command: Command): Command {
  return command.option("--debug", "Print the stack trace of an error");
}

export function isDebugged(command: Command): boolean {
  return command.optsWithGlobals<{ readonly debug?: boolean }>().debug === true;
}

/** Creates a client from the connection options, the environment and the profile. */
export async function connect(
  context: Context,
  command: Command,
  { timeoutMs }: { readonly timeoutMs: number | undefined },
): Promise<ClientApi> {
  const { bootstrap, ...security } = await resolveConnection(context, command);
  return context.connect(bootstrap, {
    ...security,
    onWaiting: waitingLines(context),
    ...(timeoutMs === undefined ? {} : { requestTimeoutMs: timeoutMs }),
  });
}

/** Runs `action` with an admin client, repeatedly if `--watch` is set, then closes the client. */
export async function withAdmin(
  context: Context,
  command: Command,
  action: (admin: Admin) => Promise<void>,
): Promise<void> {
  const { timeout: timeoutMs } = command.opts<{ readonly timeout?: number }>();
  await using client = await connect(context, command, { timeoutMs });
  const admin = client.admin();
  const options = command.opts<WatchOptions>();
  await (options.watch === true ? watch(context, options, () => action(admin)) : action(admin));
}
