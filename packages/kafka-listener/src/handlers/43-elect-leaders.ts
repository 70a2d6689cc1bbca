import { errorCode, failure, isFailure } from "@sordini/base";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { submit } from "../translate/submit.ts";
import { handler } from "./handler.ts";

type Request = RequestOf<typeof apis.electLeaders>;

/**
 * ElectLeaders v0-2: the preferred replica leads again, or (v1+) one outside the ISR leads where no
 * member lives. No partitions mean all that need it; then only those that changed are answered.
 */
export const electLeaders = handler({
  api: apis.electLeaders,
  versions: [0, 2],
  async handle({ electionType, topicPartitions, timeoutMs }, context) {
    const partitions = partitionsOf(topicPartitions);
    const election = elections[electionType];
    const reply =
      election === undefined
        ? failure("INVALID_REQUEST", `Unknown election type ${electionType}: use 0 or 1`)
        : await submit(context, { kind: "electLeaders", election, partitions }, timeoutMs);
    if (isFailure(reply)) {
      const refused = (partitions ?? []).map((each) => ({ ...each, ...reply }));
      return { errorCode: errorCode(reply.error), replicaElectionResults: byTopic(refused) };
    }
    return { errorCode: 0, replicaElectionResults: byTopic(reply.results) };
  },
});

/** The election types, at the index of their number. */
const elections = ["preferred", "unclean"] as const;

interface Place {
  readonly topic: string;
  readonly partition: number;
}

function partitionsOf(topics: Request["topicPartitions"]): readonly Place[] | null {
  return (
    topics?.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    ) ?? null
  );
}

function byTopic(results: readonly Place[]) {
  return [...Map.groupBy(results, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    partitionResult: ofTopic.map((each) => ({ partitionId: each.partition, ...outcomeOf(each) })),
  }));
}
