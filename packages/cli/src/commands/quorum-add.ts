import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "commander";
import type { Admin, QuorumDescription } from "@sordini/client";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { write } from "../output/byte-sink.ts";
import { changeLine, type VoterOptions, withVoter } from "../quorum-voters.ts";

/** A wait that lasts is told of. */
const quietMsMax = 5_000;
const lookPauseMs = 100;

/** `sordini quorum add NODE` */
export function quorumAdd(context: Context): Command {
  return withVoter(
    adminCommand("add", {
      summary: "Make a controller that runs, one of the observers, a voter of the quorum.",
      examples: [
        "sordini quorum add 4",
        "sordini quorum remove 3 && sordini quorum add 3    # after node 3 lost its disk",
      ],
    }),
    "its directory, or how that begins (default: the one that the quorum observes)",
  ).action(async (nodeId: number, { directory }: VoterOptions, command: Command) => {
    await withAdmin(context, command, async (admin) => {
      const voter = { nodeId, directoryId: directory ?? (await observedDirectory(admin, nodeId)) };
      const telling = setTimeout(() => {
        const what = `controller ${nodeId} is not ready to vote yet: waiting for it`;
        context.stderr.write(`sordini: ${what}\n`);
      }, quietMsMax);
      const voters = await admin.addQuorumVoter(voter).finally(() => clearTimeout(telling));
      const added = voters.find((each) => each.nodeId === nodeId) ?? voter;
      await write(context.stdout, changeLine("added", added, voters));
    });
  });
}

/**
 * Empty for a node that is not seen yet. It may just have been started, or be named nowhere: the
 * quorum waits for it, and takes the directory that it comes with, or says what is wrong.
 */
async function observedDirectory(admin: Admin, nodeId: number): Promise<string> {
  const { observers, voters } = await describeLiving(admin, nodeId);
  const found = observers.filter((observer) => observer.nodeId === nodeId);
  if (found.length === 1 && found[0] !== undefined) return found[0].directoryId;
  if (found.length > 1) {
    const known = found.map(({ directoryId }) => directoryId).join(", ");
    const what = `controller ${nodeId} was seen with several directories (${known})`;
    throw new UserError(`${what}: choose one with --directory`);
  }
  if (voters.some((voter) => voter.nodeId === nodeId)) {
    throw new UserError(`controller ${nodeId} is a voter already: see \`sordini quorum status\``);
  }
  return "";
}

/**
 * A dead voter that was just removed counts as an observer for an election timeout. So this waits
 * until each directory of the node has been heard from again, or is forgotten.
 */
async function describeLiving(admin: Admin, nodeId: number): Promise<QuorumDescription> {
  for (let waitedMs = 0; ; waitedMs += lookPauseMs) {
    const quorum = await admin.describeQuorum();
    const isInDoubt = quorum.observers.some(
      (each) => each.nodeId === nodeId && (each.lastContactMs ?? Infinity) > waitedMs,
    );
    if (!isInDoubt || waitedMs >= quietMsMax) return quorum;
    await sleep(lookPauseMs);
  }
}
