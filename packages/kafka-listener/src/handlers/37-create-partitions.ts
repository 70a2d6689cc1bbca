import { failure, isFailure } from "@sordini/base";
import type { NewPartitions } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { submit } from "../translate/submit.ts";
import { uniqueBy } from "../translate/unique.ts";
import { handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.createPartitions>["topics"][number];

/** CreatePartitions v0-3: topics grow to a new total, on brokers that are named or chosen. */
export const createPartitions = handler({
  api: apis.createPartitions,
  versions: [0, 3],
  async handle({ topics, timeoutMs, validateOnly }, context) {
    // Only null leaves the placement to the controller.
    const unassigned = topics.filter(({ assignments }) => assignments?.length === 0);
    const grown = topics
      .filter(({ assignments }) => assignments?.length !== 0)
      .map(toNewPartitions);
    const command = { kind: "createPartitions", validateOnly, topics: grown } as const;
    const reply = await submit(context, command, timeoutMs);
    const results = isFailure(reply) ? grown.map(({ name }) => ({ name, ...reply })) : reply.topics;
    const refused = unassigned.map(({ name }) => ({ name, ...noAssignments }));
    const unique = uniqueBy([...results, ...refused], ({ name }) => name);
    return { results: unique.map((each) => ({ name: each.name, ...outcomeOf(each) })) };
  },
});

const noAssignments = failure(
  "INVALID_REPLICA_ASSIGNMENT",
  "The list of assignments is empty; assign every new partition, or send null",
);

/** Assignments are those of the last partitions of the new total. */
function toNewPartitions({ name, count, assignments }: Topic): NewPartitions {
  const added = assignments ?? [];
  const first = count - added.length;
  return {
    ...{ name, count },
    assignments: added.map(({ brokerIds: replicas }, i) => ({ partition: first + i, replicas })),
  };
}
