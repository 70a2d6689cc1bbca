import type { Command } from "commander";
import { dev } from "./commands/dev.ts";
import { kafka } from "./commands/kafka.ts";
import { server } from "./commands/server.ts";
import type { Context } from "./context.ts";
import { configureTree, rootCommand } from "./root-command.ts";

/**
 * Builds the part of the command tree that can start a server. A server would otherwise keep all
 * other commands and the SDK in memory.
 */
export function createServerProgram(context: Context): Command {
  const program = rootCommand();
  for (const command of [dev, server, kafka]) program.addCommand(command(context));
  configureTree(program, context);
  return program;
}
