import { counted } from "@sordini/base";
import { cli } from "@sordini/base/commands";
import type { ClusterFacts, QuorumFacts, RedundancyFacts } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { findMissingVoter } from "./voters.ts";
import { listed, merged, nodes, sampleOf, verb } from "./wording.ts";

/** Kafka's default for its internal topics. */
const advisedReplicas = 3;

const automaticNote =
  "A topic that was created without a replication factor gets more replicas by itself, on disks " +
  "that stay below 70%, unless it dates from 1.0.0-rc.4 or earlier.";

/**
 * Notes the data that has one copy: until the controller has raised an automatic factor, and for as
 * long as a chosen one stays at 1.
 */
export function checkRedundancy(
  { source, redundancy }: ClusterFacts,
  votersWanted?: number,
): Finding[] {
  if (redundancy === undefined || source.kind !== "current") return [];
  return [...checkTopics(redundancy), ...checkMetadata(source.quorum, votersWanted)];
}

/** Returns at most one note, which includes the users' topics once three brokers are available. */
function checkTopics(facts: RedundancyFacts): Finding[] {
  const { availableBrokers, unreplicatedTopics, unreplicatedUserTopics } = facts;
  if (availableBrokers < advisedReplicas || unreplicatedUserTopics.count === 0) {
    return checkInternalTopics(facts);
  }
  const all = merged([unreplicatedTopics, unreplicatedUserTopics]);
  const subject = `${counted(all.count, "topic")} ${verb(all.count, ["has", "have"])}`;
  return finding("topics-unreplicated", all, {
    message: `${subject} only one copy, which is lost with its disk: ${listed(all)}`,
    advice:
      `${automaticNote} For each of the others, run \`sordini topic alter TOPIC ` +
      "--replication-factor 3 --config min.insync.replicas=2`. If new topics get one copy too, " +
      "run `sordini config set default.replication.factor=3 min.insync.replicas=2`.",
  });
}

function checkInternalTopics({ availableBrokers, unreplicatedTopics }: RedundancyFacts): Finding[] {
  const factor = Math.min(advisedReplicas, availableBrokers);
  const { examples } = unreplicatedTopics;
  const commands = (examples.length > 0 ? examples : ["TOPIC"]).map(
    (topic) => `\`${cli("topic alter", [topic], { "replication-factor": factor })}\``,
  );
  return finding("internal-topics-unreplicated", unreplicatedTopics, {
    message: `Some of the cluster's own data has only one copy: ${listed(unreplicatedTopics)}`,
    advice: `${automaticNote} Otherwise, run ${commands.join(" and ")}.`,
  });
}

function checkMetadata(quorum: QuorumFacts, votersWanted: number | undefined): Finding[] {
  // If more voters are expected, `voters-missing` already says so.
  if (votersWanted !== undefined || findMissingVoter(quorum) !== null) return [];
  const voterIds = quorum.voters.map(({ nodeId }) => nodeId);
  if (voterIds.length > 1) return [];
  return finding("metadata-unreplicated", sampleOf(voterIds), {
    message: `The cluster's metadata depends on its only voter, ${nodes("controller", voterIds)}.`,
    advice:
      "List that voter and two more controllers in `controller.quorum.voters` on every node. " +
      "Restart the voter with its data, start the new controllers, and run " +
      "`sordini quorum add NODE` for each.",
  });
}
