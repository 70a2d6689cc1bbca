import type { Command } from "commander";
import type { Admin } from "@sordini/client";
import { parseNodeId } from "../arguments.ts";
import { withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { follow, moveCommand, type MoveCommandOptions, type Work } from "../moves/command.ts";
import { printPlan } from "../moves/tables.ts";
import { printObject } from "../output/listing.ts";

interface Options extends MoveCommandOptions {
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
      "sordini broker drain 4 --cancel",
    ],
  })
    .argument("<broker>", "The broker's id", parseNodeId)
    .option("--cancel", "Let the broker hold replicas again; moves that have started continue")
    .action(async (nodeId: number, options: Options, command: Command) => {
      const validateOnly = options.dryRun === true;
      await withAdmin(context, command, async (admin) => {
        if (options.cancel === true) {
          await admin.cancelDrain(nodeId, { validateOnly });
          const line = validateOnly
            ? `would cancel the drain of broker ${nodeId}\n`
            : `broker ${nodeId} accepts replicas again; \`sordini partition cancel --all\` ` +
              "cancels the running moves, and `sordini cluster balance` moves replicas back\n";
          const object = { nodeId, mode: "active" };
          return printObject(context, options.output, { object, text: () => line });
        }
        await printPlan(context, await admin.drainBroker(nodeId, { validateOnly }), options);
        await follow(context, options, drainOf(admin, nodeId));
      });
    });
}

function drainOf(admin: Admin, nodeId: number): Work {
  return {
    howToContinue:
      `The drain continues. Follow it with \`sordini broker drain ${nodeId}\`, or stop it with ` +
      `\`sordini broker drain ${nodeId} --cancel\`.`,
    async wait(options) {
      await admin.waitForDrain(nodeId, options);
      return `broker ${nodeId} is drained`;
    },
  };
}
