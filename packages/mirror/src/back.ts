import { setTimeout as sleep } from "node:timers/promises";
import { eachInParallel } from "@sordini/base";
import { counted } from "@sordini/base/counted";
import type { GroupOffset } from "@sordini/client";
import { portableMetadataOf } from "@sordini/model";
import { appsAmong } from "@sordini/model/internal-topics";
import { schemasTopic } from "@sordini/model/schemas";
import { describeManualCopy, describeReturn } from "./advice.ts";
import { assessReturn, type ReturningGroup } from "./assess.ts";
import { checkScheduled, checkTopics, queueNote, readBoth, stillMs } from "./checks.ts";
import { asMirrorError, MirrorError, refuseIfAny } from "./errors.ts";
import { denialsAmong, type Group, offsetOf, readGroups } from "./groups.ts";
import type { Operator, PlanOptions } from "./operator.ts";
import { PartitionReturn } from "./partition-return.ts";
import { type Clusters, nameOf, offsetIn, type Offsets } from "./side.ts";
import {
  cutOf,
  describeTopics,
  type Pair,
  partitionsOf,
  problemsOf,
  surveyOthers,
  surveySome,
} from "./survey.ts";

interface Plan {
  readonly pairs: readonly Pair[];
  readonly returns: readonly PartitionReturn[];
  /** The cuts of the selected partitions. */
  readonly cuts: Offsets;
  /** Those partitions, and the ones of the mirrors that their groups also read. */
  readonly ends: Offsets;
  readonly groups: readonly ReturningGroup[];
  readonly warnings: readonly string[];
}

/** `unfinished` means that clients cannot start on the source yet. The output says why. */
export type BackResult = "planned" | "unfinished" | "finished";

/** Appends what was written since the promotion to the source, and moves the idle groups there. */
export async function back(
  operator: Operator,
  clusters: Clusters,
  options: PlanOptions,
): Promise<BackResult> {
  const plan = await makePlan(operator, clusters, await findPromoted(clusters, options.topics));
  const stillness = sleep(stillMs);
  await printPlan(operator, clusters, plan);
  if (options.dryRun) {
    await operator.print(["Nothing was written."]);
    return "planned";
  }
  await operator.confirm(`write to ${clusters.source.name}`);
  // Kafka 3.9 takes records by the topic's name, and the confirmation may have taken any time.
  await findPromoted(clusters, options.topics);
  refuseEarlyGroups(plan, await readGroups(clusters, "source", plan));

  const total = missingCountOf(plan.returns);
  const describeProgress = () =>
    `Returned ${total - missingCountOf(plan.returns)} of ${counted(total, "record")}.`;
  const problems = await collectProblems(plan.returns, (each) =>
    each.write(() => operator.showProgress(describeProgress)),
  );
  await operator.print([describeProgress()]);
  const outcome = "No group was moved. Running the command again repeats no record.";
  refuseReturns(plan.returns, problems, outcome);
  const unfinished = await moveGroups(operator, clusters, plan);
  const partitions = plan.returns.map(({ original }) => original);
  await stillness;
  const ends = await clusters.target.offsets(partitions, "end");
  for (const { original, end } of plan.returns) {
    if (offsetIn(ends, original) > end.offset) unfinished.add(`the producers of ${original.topic}`);
  }
  const steps = await checkLeftOut(clusters, plan);
  if (unfinished.size > 0) {
    steps.push(`Stop these, and run the command again: ${[...unfinished].join("; ")}.`);
  }
  await operator.print(steps);
  if (steps.length > 0) return "unfinished";
  await operator.print([
    "The source has every record. If nothing else writes here, clients can start there.",
  ]);
  return "finished";
}

/** Names the promoted topics outside --topics in which a group still has to return. */
async function checkLeftOut(clusters: Clusters, { groups }: Plan): Promise<string[]> {
  const { promoted } = await surveyOthers(clusters, groups);
  // The repartition topics of Kafka Streams cannot return, and the plan has warned of them.
  const cuts = cutsOf(promoted.filter(({ name }) => !name.endsWith("-repartition")));
  if (cuts.size === 0) return [];
  const { copies, originals } = await readBoth(clusters, { ends: cuts });
  return groups.flatMap(({ group }) => {
    // Beyond the cut, the source's offset may be lower only because `back` has shifted it.
    const left = [...(copies.get(group)?.offsets.values() ?? [])].find(
      (at) => offsetOf(originals.get(group), at) < Math.min(at.offset, offsetIn(cuts, at) + 1),
    );
    if (left === undefined) return [];
    return (
      `Group "${group}" has not returned in ${left.topic}. Add that to --topics. If it cannot ` +
      "return, reset the group on the source, and delete its offsets in that topic on Sordini."
    );
  });
}

function cutsOf(pairs: readonly Pair[]): Offsets {
  return new Map(
    pairs.flatMap((it) => partitionsOf(it.copy).map((at) => [nameOf(at), cutOf(it, at.partition)])),
  );
}

/** Throws unless every selected topic was promoted from this source. */
async function findPromoted(clusters: Clusters, pattern: RegExp): Promise<Pair[]> {
  const { promoted, mirrors, stopped } = await surveySome(clusters, pattern);
  const problems = problemsOf(stopped);
  const paired = new Set([...promoted, ...mirrors, ...stopped].map(({ name }) => name));
  const isOther = (name: string) => pattern.test(name) && !paired.has(name);
  for (const name of (await describeTopics(clusters.target, isOther)).keys()) {
    problems.push(
      `${name}: The source lacks it, or does not grant Read. Leave it out of --topics.`,
    );
  }
  for (const { name } of mirrors) {
    problems.push(
      `${name} has not been promoted, so it has nothing to return. Leave it out of --topics. ` +
        "To return a group, give it the same offsets there with `sordini group reset`.",
    );
  }
  for (const { name, original, copy } of promoted) {
    if (original.partitions === copy.partitions) continue;
    problems.push(
      `${name} has ${counted(copy.partitions, "partition")} on Sordini, and ` +
        `${original.partitions} on the source. Add partitions to the one that has fewer.`,
    );
  }
  refuseIfAny(problems);
  if (promoted.length > 0) return promoted;
  throw new MirrorError(`No topic on ${clusters.target.name} matches --topics.`);
}

async function makePlan(operator: Operator, clusters: Clusters, pairs: Pair[]): Promise<Plan> {
  const cuts = cutsOf(pairs);
  const ends = new Map([...cuts, ...(await findMirrorEnds(clusters, cuts))]);
  const all = await readGroups(clusters, "target", { ends });
  const readers = readersOf(all, cuts);
  const returns = pairs.flatMap((pair) =>
    partitionsOf(pair.copy).map(({ partition }) => new PartitionReturn(clusters, pair, partition)),
  );
  const translations = new Map<string, ReadonlyMap<number, number>>();
  const problems = await collectProblems(returns, async (each) => {
    const name = nameOf(each.original);
    const offsets = readers.flatMap((group) => group.offsets.get(name)?.offset ?? []);
    translations.set(name, await each.plan(offsets));
    operator.showProgress(() => `Read ${translations.size} of ${returns.length} partitions.`);
  });
  refuseReturns(returns, problems, "Nothing was written.");
  const groups = readers.map((group) => {
    const translated = Array.from(group.offsets, ([name, each]) => {
      const offset = translations.get(name)?.get(each.offset) ?? each.offset;
      return { ...each, offset, metadata: portableMetadataOf(each.metadata) };
    });
    return { ...group, translated };
  });
  const warnings = [...denialsAmong(all), ...(await checkSchemas(clusters, pairs))];
  return { pairs, returns, cuts, ends, groups, warnings };
}

/** Throws if there are problems. A topic is left out as a whole, so this names every partition. */
function refuseReturns(returns: readonly PartitionReturn[], problems: string[], outcome: string) {
  const advice = [...Map.groupBy(returns, (it) => it.original.topic)].flatMap(([name, all]) => {
    if (!all.some(({ isRefused }) => isRefused)) return [];
    const starts = all.map(({ original, matched }) => `${matched.offset} in ${nameOf(original)}`);
    return (
      `Leave ${name} out of --topics, and stop its clients. The source may lack Sordini's ` +
      `records from offset ${starts.join(", ")}. ${describeManualCopy(name)} Then set its ` +
      "groups' offsets on the source with `sordini group reset`."
    );
  });
  if (problems.length > 0) refuseIfAny([...problems, ...advice, outcome]);
}

/** A group also returns in the mirrors that it reads, whose offsets need no translation. */
async function findMirrorEnds(clusters: Clusters, cuts: Offsets): Promise<Offsets> {
  const groups = await readGroups(clusters, "target", { ends: cuts });
  const { mirrors } = await surveyOthers(clusters, readersOf(groups, cuts));
  const partitions = mirrors.flatMap(({ copy }) => partitionsOf(copy));
  const ends = await clusters.target.offsets(partitions, "end");
  const topics = await checkTopics(clusters, mirrors, { ends });
  refuseIfAny(problemsOf(topics.filter(({ state }) => state === "stopped")));
  return ends;
}

function readersOf(groups: ReadonlyMap<string, Group>, cuts: Offsets): Group[] {
  return [...groups.values()].filter(({ offsets }) =>
    [...offsets.keys()].some((it) => cuts.has(it)),
  );
}

/** Warns of what the source has, or lacks, besides the records that return. */
function checkRecords([name, all]: [string, PartitionReturn[]]): string[] {
  const count = all.reduce((sum, { gapCount }) => sum + gapCount, 0);
  const expired = `${name}: This leaves out ${counted(count, "record")} as expired on the source.`;
  const foreign = `${name}: Another producer has written to the source. No more can return.`;
  return [
    ...(count > 0 ? [expired] : []),
    ...(all.some((it) => it.hasForeignEnd) ? [foreign] : []),
  ];
}

/** Warns if Sordini's registry has given out ids that the source's will not know. */
async function checkSchemas({ target }: Clusters, pairs: readonly Pair[]): Promise<string[]> {
  if (pairs.some(({ name }) => name === schemasTopic)) return [];
  const [topic] = (await describeTopics(target, (name) => name === schemasTopic)).values();
  if (topic === undefined || topic.isMirror) return [];
  const end = await target.offset({ topic: schemasTopic, partition: 0 }, "end");
  if (end === (topic.mark?.cuts?.[0] ?? 0)) return [];
  return [`--topics leaves out ${schemasTopic}, so the source may lack the new records' schemas.`];
}

async function printPlan(operator: Operator, clusters: Clusters, plan: Plan): Promise<void> {
  const topics = [...Map.groupBy(plan.returns, ({ original }) => original.topic)];
  await operator.showReturns(
    topics.map(([name, all]) => ({
      name,
      recordCount: missingCountOf(all),
      isShifted: all.some(({ isShifted }) => isShifted),
    })),
  );
  const originals = await readGroups(clusters, "source", plan);
  const rows = plan.groups.map((copy) => {
    const original = originals.get(copy.group);
    const finding = assessReturn(copy, original);
    const advice = describeReturn(finding, original);
    const isFurther = copy.translated.some((each) => offsetOf(original, each) > each.offset);
    const hasRun = [...copy.offsets].some(
      ([at, it]) => it.offset > (plan.cuts.get(at) ?? Infinity),
    );
    return { name: copy.group, state: finding.state, advice, isFurther, hasRun };
  });
  await operator.showGroups(rows);
  refuseEarlyGroups(plan, originals);
  const warnings = [
    ...plan.warnings,
    ...topics.flatMap(checkRecords),
    ...denialsAmong(originals),
    ...(await checkScheduled(clusters.target, plan.pairs)),
  ];
  for (const { name, original } of plan.pairs) {
    if (original.settings["message.timestamp.type"] !== "LogAppendTime") continue;
    warnings.push(`${name} uses LogAppendTime, so the source gives its records new timestamps.`);
  }
  for (const { name: group } of rows.filter(({ isFurther }) => isFurther)) {
    warnings.push(
      `Group "${group}" is further on the source, and stays there. If you have rewound it on ` +
        "Sordini, reset it on the source too, or it will skip those records.",
    );
  }
  for (const { name } of rows.filter(({ state, hasRun }) => state === "ready" && !hasRun)) {
    warnings.push(
      `Group "${name}" has read nothing that was written after the promotion. If it was a trial, ` +
        "or was rewound on the source, delete it on Sordini first, or it will skip records.",
    );
  }
  for (const { group, otherTopics } of plan.groups.filter((each) => each.otherTopics.length > 0)) {
    warnings.push(
      `Group "${group}" keeps the source's old offsets in ${otherTopics.join(", ")}, and may ` +
        "repeat records. For a drained repartition topic, reset it to the latest offset there.",
    );
  }
  for (const app of appsAmong(plan.pairs)) {
    warnings.push(`The Streams app "${app}" needs \`sordini streams reset\` on the source.`);
  }
  if (plan.groups.some(({ isQueue }) => isQueue)) warnings.push(queueNote);
  await operator.print(warnings.map((text) => `Warning: ${text}`));
}

function refuseEarlyGroups({ groups }: Plan, originals: ReadonlyMap<string, Group>): void {
  const early = groups.filter((it) => assessReturn(it, originals.get(it.group)).state === "early");
  if (early.length === 0) return;
  throw new MirrorError(
    "These groups have members on the source, which would repeat what they handled on Sordini: " +
      `${early.map(({ group }) => group).join(", ")}. Stop those members. Nothing was written.`,
  );
}

/** Commits what the plan has shown, and returns the groups that need another run. */
async function moveGroups(operator: Operator, clusters: Clusters, plan: Plan) {
  const { copies, originals } = await readBoth(clusters, plan);
  const planned = new Map(plan.groups.map((each) => [each.group, each]));
  const unfinished = new Set<string>();
  let movedCount = 0;
  const problems = await collectProblems(readersOf(copies, plan.cuts), async (copy) => {
    const [group, original] = [planned.get(copy.group), originals.get(copy.group)];
    // In a mirror, `run` may have copied the source's offset since the plan.
    const isOwn = (at: GroupOffset) =>
      plan.cuts.has(nameOf(at)) || at.offset > offsetOf(original, at);
    const hasRun = [...copy.offsets.values()].some(
      (at) => isOwn(at) && at.offset !== offsetOf(group, at),
    );
    const { state, offsets } = assessReturn(group ?? { ...copy, translated: [] }, original);
    if (hasRun || copy.hasMembers || state === "running") {
      unfinished.add(`group "${copy.group}" on Sordini`);
    } else if (state === "early") {
      unfinished.add(`group "${copy.group}" on the source`);
    } else if (state === "ready") {
      await clusters.source
        .call((calls) => calls.writeOffsets(copy, offsets))
        .catch((error: unknown) => {
          throw new MirrorError(
            `Cannot move group "${copy.group}". ${asMirrorError(error).message}`,
          );
        });
      movedCount += 1;
    }
  });
  await operator.print([`Moved ${counted(movedCount, "group")}.`]);
  refuseIfAny(problems);
  return unfinished;
}

/** Runs `action` for every item, and returns the messages of those that failed. */
async function collectProblems<T>(items: readonly T[], action: (item: T) => Promise<void>) {
  const problems: string[] = [];
  await eachInParallel(items, (item) =>
    action(item).catch((error: unknown) => problems.push(asMirrorError(error).message)),
  );
  return problems.sort();
}

function missingCountOf(returns: readonly PartitionReturn[]): number {
  return returns.reduce((sum, { missingCount }) => sum + missingCount, 0);
}
