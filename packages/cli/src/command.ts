import { Command } from "commander";
import type { Admin, ClientApi } from "@sordini/client";
import { bootstrapAddresses, duration } from "./arguments.ts";
import type { Context } from "./context.ts";
import { waitingLines } from "./output/waiting.ts";
import { type WatchOptions, watch, withWatch } from "./watch.ts";

const defaultBootstrap = "127.0.0.1:9092";

interface GlobalOptions {
  readonly bootstrap?: string;
  readonly debug?: boolean;
}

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
  return withBootstrap(describedCommand(name, about));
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

/**
 * Adds `--bootstrap`. Parent commands have the option too, so that it works both before and after
 * the command name.
 */
export function withBootstrap(command: Command): Command {
  return command.option(
    "-b, --bootstrap <addresses>",
    `Brokers as HOST:PORT[,...] (default: SORDINI_BOOTSTRAP, or ${defaultBootstrap})`,
    bootstrapAddresses,
  );
}

export function withDebug(command: Command): Command {
  return command.option("--debug", "Print the stack trace of an error");
}

export function isDebugged(command: Command): boolean {
  return command.optsWithGlobals<GlobalOptions>().debug === true;
}

/** Creates a client for the cluster given by `--bootstrap` or the environment. */
export function connect(
  context: Context,
  command: Command,
  { timeoutMs }: { readonly timeoutMs: number | undefined },
): Promise<ClientApi> {
  return context.connect(bootstrapOf(context, command), {
    onWaiting: waitingLines(context),
    ...(timeoutMs === undefined ? {} : { requestTimeoutMs: timeoutMs }),
  });
}

function bootstrapOf({ environment }: Context, command: Command): string {
  const { bootstrap } = command.optsWithGlobals<GlobalOptions>();
  if (bootstrap !== undefined) return bootstrap;
  const fromEnvironment = environment["SORDINI_BOOTSTRAP"];
  if (fromEnvironment === undefined || fromEnvironment === "") return defaultBootstrap;
  return checkedEnvironment(fromEnvironment, command);
}

function checkedEnvironment(addresses: string, command: Command): string {
  try {
    return bootstrapAddresses(addresses);
  } catch (error) {
    const reason = (error as Error).message;
    return command.error(`error: SORDINI_BOOTSTRAP '${addresses}' is invalid. ${reason}`);
  }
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
