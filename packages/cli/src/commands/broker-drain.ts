import { cli } from "@sordini/base/commands";
import type { Command } from "commander";
import type { Admin } from "@sordini/client";
import { parseNodeId } from "../arguments/parsers.ts";
import { withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { follow, moveCommand, type MoveCommandOptions, type Work } from "../moves/command.ts";
import { printPlan } from "../moves/tables.ts";
import { printObject } from "../output/listing.ts";

interface Options extends MoveCommandOptions {
  readonly wholeHost?: boolean;
  readonly cancel?: boolean;
}

/** `sordini broker drain BROKER` */
export function brokerDrain(context: Context): Command {
  return moveCommand("drain", {
    summary:
      "Move all replicas off a broker, which may be down, and keep new ones away.\n" +
      "The controller runs the moves, and continues if you press Ctrl-C. The broker stays " +
      "registered; `sordini broker decommission` also removes it.",
    examples: [
      "sordini broker drain 4 --dry-run",
      "sordini broker drain 4",
      "sordini broker drain 4 --whole-host",
      "sordini broker drain 4 --cancel",
    ],
  })
    .argument("<broker>", "The broker's id", parseNodeId)
    .option("--whole-host", "Drain all brokers on this broker's host, or cancel their drains")
    .option("--cancel", "Let the broker hold replicas again; moves that have started continue")
    .action(async (nodeId: number, options: Options, command: Command) => {
      const validateOnly = options.dryRun === true;
      const { wholeHost } = options;
      await withAdmin(context, command, async (admin) => {
        if (options.cancel === true) {
          await admin.cancelDrain(nodeId, { validateOnly, wholeHost });
          const line = validateOnly
            ? `would cancel the drain of ${subjectOf(nodeId, options)}\n`
            : `${subjectOf(nodeId, options)} accepts replicas again; ` +
              "`sordini partition cancel --all` cancels the running moves, and " +
              "`sordini cluster balance` moves replicas back\n";
          const object = { nodeId, mode: "active" };
          return printObject(context, options.output, { object, text: () => line });
        }
        await printPlan(
          context,
          await admin.drainBroker(nodeId, { validateOnly, wholeHost }),
          options,
        );
        await follow(context, options, drainOf(admin, nodeId, options));
      });
    });
}

function drainOf(admin: Admin, nodeId: number, options: Options): Work {
  const { wholeHost } = options;
  const line = cli("broker drain", [nodeId], { "whole-host": wholeHost });
  const advice = `Follow it with \`${line}\`, or stop it with \`${line} --cancel\`.`;
  return {
    howToContinue: `The drain continues. ${advice}`,
    async wait(waitOptions) {
      await admin.waitForDrain(nodeId, { ...waitOptions, wholeHost });
      return `${subjectOf(nodeId, options)} is drained`;
    },
  };
}

function subjectOf(nodeId: number, { wholeHost = false }: Options): string {
  return wholeHost ? `the host of broker ${nodeId}` : `broker ${nodeId}`;
}
