import { setTimeout } from "node:timers/promises";
import type { Command } from "commander";
import {
  type Admin,
  type PartitionDescription,
  SordiniError,
  type TopicDescription,
} from "@sordini/client";
import { wholeNumber } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { write } from "../output/byte-sink.ts";
import { isDown, missingVoter, replacedVoters } from "../quorum-state.ts";

interface Options {
  readonly brokers?: number;
  readonly voters?: number;
  readonly timeout?: number;
}

const timeoutMsDefault = 30_000;
/** Between two looks: short at first, since most waits are. */
const pauseMsMin = 50;
const pauseMsMax = 1_000;

/** `sordini cluster wait` */
export function clusterWait(context: Context): Command {
  return adminCommand("wait", {
    summary:
      "Wait until every node is up, the quorum has all its voters and every replica is in sync.\n" +
      "Then the next node may be stopped. Exit code 1 if that is not so by --timeout.",
    examples: ["sordini cluster wait --timeout 10m", "sordini cluster wait --brokers 3"],
  })
    .option("--brokers <count>", "also wait until this many have registered", wholeNumber(1))
    .option(
      "--voters <count>",
      "how many voters the quorum should have (default: inferred)",
      wholeNumber(1),
    )
    .action(async (options: Options, command: Command) => {
      const { timeout = timeoutMsDefault } = options;
      const deadline = AbortSignal.timeout(timeout);
      await withAdmin(context, command, async (admin) => {
        let told = "";
        for (let pauseMs = pauseMsMin; ; pauseMs = Math.min(2 * pauseMs, pauseMsMax)) {
          const { isReady, state } = await checkReadiness(admin, options);
          if (isReady) return write(context.stdout, `${state}\n`);
          if (deadline.aborted) throw new UserError(`${state}: --timeout waits longer`);
          if (pauseMs === pauseMsMax && state !== told) {
            context.stderr.write(`sordini: waiting: ${state}\n`);
            told = state;
          }
          await setTimeout(pauseMs);
        }
      });
    });
}

async function checkReadiness(
  admin: Admin,
  options: Options,
): Promise<{ isReady: boolean; state: string }> {
  const { brokers: wanted = 1, voters } = options;
  const notYet = (state: string) => ({ isReady: false, state });
  const { brokers, controllerId } = await admin.describeCluster();
  // Without a controller nobody is fenced, so the dead would look active and in sync.
  if (controllerId === null) return notYet("there is no active controller");
  if (brokers.length < wanted) return notYet(`${brokers.length} of ${wanted} brokers registered`);
  const fenced = brokers.find((broker) => broker.fenced);
  if (fenced !== undefined) return notYet(`broker ${fenced.nodeId} is fenced (down, or starting)`);

  const quorum = await admin.describeQuorum();
  const voteless = replacedVoters(quorum)[0] ?? missingVoter(quorum, voters);
  if (voteless !== undefined) return notYet(voteless);
  const down = quorum.voters.find(isDown);
  if (down !== undefined) return notYet(`controller ${down.nodeId} is down`);

  const topics = await allTopics(admin);
  if (topics === null) return notYet("topics are being deleted");
  const behind = partitionsWhere(
    topics,
    ({ leader, isr, replicas }) => leader === null || isr.length < replicas.length,
  );
  if (behind.length > 0) {
    return notYet(`${counted(behind.length, "partition")} not in sync, such as ${behind[0]}`);
  }
  const [unserved] = await replicasOutOfService(admin, topics);
  if (unserved !== undefined) return notYet(`${unserved} is out of service, see that broker's log`);
  const state = `${counted(brokers.length, "broker")} active, all replicas in sync`;
  return { isReady: true, state };
}

/** Null: one was deleted meanwhile. */
async function allTopics(admin: Admin): Promise<readonly TopicDescription[] | null> {
  const names = (await admin.listTopics()).map(({ name }) => name);
  try {
    return await admin.describeTopics(names);
  } catch (error) {
    if (error instanceof SordiniError && error.code === "UNKNOWN_TOPIC_OR_PARTITION") return null;
    throw error;
  }
}

/**
 * A damaged replica that no other can stand in for stays in the ISR: only its broker knows. One
 * that cannot be reached from here, as behind a forwarded port, is not held to have any.
 */
async function replicasOutOfService(
  admin: Admin,
  topics: readonly TopicDescription[],
): Promise<readonly string[]> {
  const answers = (await admin.describeLogDirs()).filter(({ error }) => error === null);
  return answers.flatMap(({ nodeId, logDirs }) => {
    const online = logDirs.flatMap((each) => (each.online ? each.replicas : []));
    const served = new Set(online.map(({ topic, partition }) => `${topic}-${partition}`));
    const missing = partitionsWhere(topics, ({ replicas }) => replicas.includes(nodeId)).filter(
      (name) => !served.has(name),
    );
    return missing.map((name) => `${name} on broker ${nodeId}`);
  });
}

/** Their names. */
function partitionsWhere(
  topics: readonly TopicDescription[],
  holds: (partition: PartitionDescription) => boolean,
): readonly string[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.filter(holds).map(({ partition }) => `${name}-${partition}`),
  );
}
