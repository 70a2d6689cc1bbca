import { setTimeout as sleep } from "node:timers/promises";
import { eachInParallel, unreachable } from "@sordini/base";
import { inBytes, inLongTime } from "@sordini/base/amounts";
import { counted } from "@sordini/base/counted";
import { checkSeesAllGroups } from "@sordini/client/internal";
import { formatMirrorMark, restorePendingKey, restoreSourceKey } from "@sordini/model";
import { reportGroup } from "./advice.ts";
import { type GroupFinding, hasFinding } from "./assess.ts";
import { checkGroups, checkScheduled, checkTopics, queueNote, stillMs } from "./checks.ts";
import { Copier } from "./copier.ts";
import { MirrorError, refuseIfAny } from "./errors.ts";
import { copyGroups } from "./groups.ts";
import type { Operator, PlanOptions } from "./operator.ts";
import { stallMsMax } from "./read.ts";
import { type Clusters, nameOf, offsetIn, type Offsets, type Side, SideError } from "./side.ts";
import {
  describeTopics,
  DivergedError,
  hasPolicy,
  type Pair,
  partitionsOf,
  problemsOf,
  surveySome,
  type Topic,
  unpaired,
} from "./survey.ts";
import { updateMirror } from "./topics.ts";

/** Makes mirrors writable, if they have everything. Otherwise it says what is missing. */
export async function promote(
  operator: Operator,
  clusters: Clusters,
  options: PlanOptions,
): Promise<void> {
  const findTopics = async () => {
    const found = await surveySome(clusters, options.topics);
    refuseIfAny(problemsOf([...unpaired(found), ...(await checkTopics(clusters, found.promoted))]));
    return found;
  };
  await eachInParallel((await findTopics()).mirrors, (pair) => updateMirror(clusters, pair));
  const { mirrors, promoted } = await findTopics();
  await operator.print(promoted.map(({ name }) => `${name} is already promoted.`));
  const ends = await copyRest(operator, clusters, mirrors);
  if (mirrors.length > 0) await sleep(stillMs);
  await checkStill(clusters, mirrors, ends);

  const copies = mirrors.map(({ copy }) => copy);
  await printTopics(operator, copies, ends);
  const warnings = [
    ...(await printGroups(operator, clusters, [...mirrors, ...promoted])),
    ...mirrors.flatMap(checkReplicas),
    ...(await checkScheduled(clusters.source, mirrors)),
  ];
  await operator.print(warnings.map((text) => `Warning: ${text}`));
  if (options.dryRun) return;
  const action =
    mirrors.length > 0 ? `promote ${counted(mirrors.length, "topic")}` : "accept the warnings";
  if (warnings.length > 0) await operator.confirm(action);
  if (mirrors.length === 0) return;

  // The confirmation may have taken any time.
  const { mirrors: current } = await findTopics();
  const planned = new Map(copies.map(({ topicId, partitions }) => [topicId, partitions]));
  const isPlanned = ({ copy, original }: Pair) => planned.get(copy.topicId) === original.partitions;
  if (current.length !== planned.size || !current.every(isPlanned)) {
    throw new MirrorError("The topics have changed since the plan. Run the command again.");
  }
  refuseIfAny(await copyGroups(clusters, { ends }));
  await checkStill(clusters, current, ends);
  await open(operator, clusters.target, { copies, ends });
  // Nothing stops a producer on the source from writing just before the topics open.
  const opened = current.map((pair) => {
    const mark = { ...pair.mark, cuts: cutsOf(pair.copy, ends) };
    return { ...pair, copy: { ...pair.copy, isMirror: false }, mark };
  });
  refuseIfAny(problemsOf(await checkTopics(clusters, opened)));
}

/** Makes mirrors writable as they are, without contacting their source. */
export async function forcePromote(
  operator: Operator,
  target: Side,
  options: PlanOptions & { readonly from?: string },
): Promise<void> {
  const topics = [...(await describeTopics(target, (name) => options.topics.test(name))).values()];
  refuseIfAny(problemsOf(topics));
  const copies = topics.filter(({ isMirror }) => isMirror);
  if (!topics.some(({ mark }) => mark !== null)) {
    throw new MirrorError(`No mirror on ${target.name} matches --topics.`);
  }
  for (const { name, mark } of topics.filter(({ isMirror }) => !isMirror)) {
    await operator.print([`${name} is ${mark ? "already promoted" : "not a mirror"}.`]);
  }
  if (copies.length === 0) return;
  if (options.from !== undefined && new Set(copies.map(({ mark }) => mark?.clusterId)).size > 1) {
    throw new MirrorError(
      "These mirrors have several sources. --force selects them only by --topics.",
    );
  }
  const readEnds = async () => {
    const partitions = copies.flatMap(partitionsOf);
    const ends = await target.call((calls) => calls.readLogEnds(partitions));
    return new Map(partitions.map((each, index) => [nameOf(each), ends[index] as number]));
  };
  await printTopics(operator, copies, await readEnds());
  await operator.print([
    "Warning: The source is not checked. Any records that only it has are lost, and those after " +
      "these ends close the way back.",
    "Warning: A transaction may be partly present, groups may repeat records, and the state of " +
      "a Streams app may disagree with its offsets.",
    "Warning: Delayed jobs, schedules and the progress of queues are missing.",
    ...copies.flatMap(({ name, mark }) =>
      mark?.starts ? `Warning: ${name} lacks the records that --since has left out.` : [],
    ),
  ]);
  if (options.dryRun) return;
  await operator.confirm(`promote ${counted(copies.length, "topic")}`);
  await open(operator, target, { copies, ends: await readEnds() });
}

/** Copies what the source has committed by now, and returns those ends. */
async function copyRest(operator: Operator, clusters: Clusters, mirrors: readonly Pair[]) {
  const partitions = mirrors.flatMap(({ copy }) => partitionsOf(copy));
  const goals = await clusters.source.offsets(partitions, "stable");
  const copier = new Copier(clusters);
  await copier.follow(mirrors);
  let ends: Offsets = new Map();
  let last = { left: Infinity, atMs: 0 };
  await copier.runUntil(() => {
    ends = copier.ends;
    let left = 0;
    for (const [name, goal] of goals) left += Math.max(0, goal - (ends.get(name) ?? -1));
    if (left < last.left) last = { left, atMs: performance.now() };
    const isStalled = performance.now() - last.atMs > stallMsMax;
    const failures = [...copier.failures].filter(([, error]) => isStalled || isLasting(error));
    refuseIfAny(failures.map(([name, error]) => `${name}: ${error.message}`));
    if (isStalled) {
      throw new MirrorError("The copy makes no progress. Check both clusters' health.");
    }
    operator.showProgress(() => `copying the rest, lag ${copier.lag}`);
    return left === 0;
  });
  return ends;
}

function isLasting(error: MirrorError): boolean {
  return error instanceof DivergedError || (error instanceof SideError && !error.cause.retriable);
}

/** Throws unless each of the source's partitions ends exactly where its mirror does. */
async function checkStill(clusters: Clusters, mirrors: readonly Pair[], ends: Offsets) {
  const problem = "It is still being written on the source. Stop its producers, and try again.";
  const all = await checkTopics(clusters, mirrors, { ends });
  refuseIfAny(problemsOf(all.map((it) => (it.state === "behind" ? { ...it, problem } : it))));
}

async function printTopics(operator: Operator, copies: readonly Topic[], ends: Offsets) {
  await operator.showPromotions(
    copies.map((copy) => ({
      name: copy.name,
      ends: cutsOf(copy, ends),
      wayBack: describeWayBack(copy),
    })),
  );
  await operator.print([
    "The last pass of `back` rereads everything since the promotion, while your applications are " +
      "stopped.",
  ]);
}

/** The way back closes when a record that was written after the promotion is removed. */
function describeWayBack(copy: Topic): string {
  const limitOf = (policy: "compact" | "delete", key: string) => {
    const value = Number(copy.settings[key]);
    return hasPolicy(copy, policy) && value >= 0 && value < 2 ** 53 ? value : Infinity;
  };
  const lagMs = limitOf("compact", "min.compaction.lag.ms");
  const ms = Math.min(lagMs, limitOf("delete", "retention.ms"));
  const key = ms === lagMs ? "min.compaction.lag.ms" : "retention.ms";
  if (ms < 1000) return `only until the next cleanup: raise ${key} right after the promotion`;
  const bytes = limitOf("delete", "retention.bytes");
  const limits = [
    ...(ms === Infinity ? [] : [`for ${inLongTime(ms)} (${key})`]),
    ...(bytes === Infinity ? [] : [`for ${inBytes(bytes)} in a partition (retention.bytes)`]),
  ];
  return limits.join(", or ") || "until records are deleted";
}

/** Prints the source's groups, and returns the warnings about them. */
async function printGroups(operator: Operator, clusters: Clusters, pairs: readonly Pair[]) {
  const { groups, warnings } = await checkGroups(clusters, pairs);
  const isRepeat = !pairs.some(({ copy }) => copy.isMirror);
  const hidden = isRepeat
    ? null
    : await clusters.source.call(({ admin }) => checkSeesAllGroups(admin));
  if (hidden !== null)
    warnings.push(
      `Other groups may read these topics on the source, and would not move. ${hidden}`,
    );
  const reports = groups.map((each) => reportGroup(each, clusters.sourceOption));
  await operator.showGroups(reports);
  for (const { name, findings, advice } of reports) {
    const concerns = new Set(findings.map((state) => concernOf(state, { isRepeat })));
    const warning = `Group "${name}": ${advice}`;
    if (concerns.has("confirm")) warnings.push(warning);
    else if (concerns.has("warn")) await operator.print([`Warning: ${warning}`]);
  }
  await operator.print([
    `Found ${counted(groups.length, "group")}.`,
    ...(isRepeat ? [] : ["The promotion copies the offsets of those that are behind."]),
    ...(groups.some((each) => hasFinding(each, "queue")) ? [queueNote] : []),
  ]);
  return warnings;
}

/** Returns whether a finding needs the user's confirmation, only a warning, or neither. */
function concernOf(state: GroupFinding["state"], { isRepeat }: { readonly isRepeat: boolean }) {
  switch (state) {
    case "stale":
      return "confirm";
    case "early":
    case "ahead":
    case "running":
    case "too-old":
      // Repeating a promotion does not ask again for what the first one has accepted.
      return isRepeat ? "none" : "confirm";
    case "partial":
      // Moving a few topics at a time is normal.
      return "warn";
    // A group that is `split` is also `running`.
    case "split":
    case "moved":
    case "queue":
    case "behind":
      return "none";
    default:
      return unreachable(state);
  }
}

function checkReplicas({ name, original, copy }: Pair): string[] {
  if (copy.replicationFactor >= original.replicationFactor) return [];
  const replicas = counted(copy.replicationFactor, "replica");
  return [`${name} has ${replicas}, and ${original.replicationFactor} on the source.`];
}

/** One change records a topic's cuts and opens it, so that a crash cannot separate the two. */
async function open(
  operator: Operator,
  target: Side,
  { copies, ends }: { readonly copies: readonly Topic[]; readonly ends: Offsets },
): Promise<void> {
  const changes = copies.flatMap((copy) => {
    const resource = { type: "topic", name: copy.name } as const;
    const value = copy.mark && formatMirrorMark({ ...copy.mark, cuts: cutsOf(copy, ends) });
    return [
      { resource, key: restoreSourceKey, value },
      { resource, key: restorePendingKey, value: null },
    ];
  });
  await target.call(({ admin }) => admin.alterConfigs(changes));
  await operator.print([`Promoted ${counted(copies.length, "topic")}. Producers can start.`]);
}

function cutsOf(copy: Topic, ends: Offsets): number[] {
  return partitionsOf(copy).map((each) => offsetIn(ends, each));
}
