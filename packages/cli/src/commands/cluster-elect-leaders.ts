import type { Command } from "commander";
import type { Admin, TopicPartition } from "@sordini/client";
import { type TopicsOrPartitions, topicsOrPartitions } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { write } from "../output/byte-sink.ts";
import { throwFailed } from "../output/items.ts";

interface Options {
  readonly topic?: TopicsOrPartitions;
  readonly unclean?: boolean;
}

/** `sordini cluster elect-leaders` */
export function clusterElectLeaders(context: Context): Command {
  return adminCommand("elect-leaders", {
    summary: "Give partitions back to their preferred leaders, the first of their replicas.",
    examples: [
      "sordini cluster elect-leaders",
      "sordini cluster elect-leaders --topic flights:2 --unclean",
    ],
  })
    .option(
      "--topic <topic>",
      "TOPIC or TOPIC:0,1,2; repeatable (default: all)",
      topicsOrPartitions,
    )
    .option("--unclean", "where nobody leads, elect a replica out of sync: records may be lost")
    .action(async ({ topic: named, unclean = false }: Options, command: Command) => {
      if (unclean && named === undefined) {
        command.error("error: --unclean may lose acknowledged records: say where, with --topic");
      }
      await withAdmin(context, command, async (admin) => {
        const chosen = named === undefined ? {} : { partitions: await partitionsOf(admin, named) };
        const results = await admin.electLeaders({ ...chosen, unclean });
        const needed = results.filter(({ error }) => error?.code !== "ELECTION_NOT_NEEDED");
        const lines = needed
          .filter(({ error }) => error === null)
          .map(({ topic, partition, leader }) => `${topic}-${partition}: broker ${leader} leads\n`);
        await write(context.stdout, needed.length > 0 ? lines.join("") : "no election is needed\n");
        throwFailed(needed);
      });
    });
}

async function partitionsOf(admin: Admin, named: TopicsOrPartitions): Promise<TopicPartition[]> {
  const topics = await admin.describeTopics(named.filter((each) => typeof each === "string"));
  const ofTopics = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({ topic: name, partition })),
  );
  return [...ofTopics, ...named.filter((each) => typeof each !== "string")];
}
