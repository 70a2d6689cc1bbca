// Decides what a task replays for its parts that are behind (docs/design/streams-deployments.md).

import type { Part, Position, Replay, ReplayRange, TaskProgress } from "../../contracts/parts.ts";
import type { PlanNode, Subtopology } from "../../contracts/plan.ts";
import type { JoinedTopics, SourceTime } from "../../contracts/time.ts";
import { listed } from "../../errors.ts";
import { reachable } from "../../reachable.ts";
import { sourcesOf, storeOf } from "./parts.ts";
import { isBefore, isSame, Positions } from "./positions.ts";

/** A position in each of some source topics. */
type Vector = ReadonlyMap<string, Position>;

/** Returns the replays that a task would run before it processes new records, in their order. */
export function replaysOf(progress: TaskProgress): Replay[] {
  const planner = new ReplayPlanner(progress);
  const replays: Replay[] = [];
  for (let next = planner.next(); next.length > 0; next = planner.next()) {
    replays.push(...next);
    for (const replay of next) planner.finish(replay, new Map());
  }
  return replays;
}

/** Plans each replay from the positions alone, so a task can continue after any commit. */
export class ReplayPlanner {
  readonly positions: Positions;
  readonly #whole: Subtopology;

  constructor(progress: TaskProgress) {
    this.positions = new Positions(progress);
    this.#whole = progress.subtopology;
  }

  /** The parts that need a replay. A sink never does: it follows the stores before it. */
  get behind(): Part[] {
    const { positions } = this;
    return positions.parts.filter((part) => part.kind !== "sink" && positions.isBehind(part));
  }

  /** Returns the next replay, after the one that prepares its scratch copies, or nothing. */
  next(): Replay[] {
    const { positions } = this;
    const [seed] = this.behind.sort((a, b) => b.sources.length - a.sources.length);
    if (seed === undefined) return [];
    const from = new Map(seed.sources.map((topic) => [topic, positions.of(seed, topic)]));
    const isAtStart = (part: Part, topic: string) =>
      from.has(topic) && isSame(positions.of(part, topic), from.get(topic) as Position);
    const members = positions.parts.filter(
      (part) => part.kind !== "sink" && part.sources.every((topic) => isAtStart(part, topic)),
    );
    const moving = members.filter((part) => positions.isBehind(part));
    const { sinks, to } = this.#sinksAfter(moving, from);
    const targets = [...moving, ...sinks];
    const nodes = targets.flatMap((part) => part.nodes);
    const replay = this.#replayOf(nodes, { targets, members, from, to });
    const lost = positions.parts.find(
      (part) =>
        part.kind === "sink" &&
        part.sources.some((topic) => positions.of(part, topic).offset < 0) &&
        part.nodes.some((node) => !isTableSink(node) && follows(node, moving)),
    );
    if (lost !== undefined && replay.obstacle === null) {
      const obstacle =
        `It is no longer known which results "${lost.topic}" has had, because too many other ` +
        'parts were retired since. Use a new sink topic, or start empty with from: "latest".';
      return [{ ...replay, obstacle }];
    }
    const copied = positions.parts
      .filter(({ kind, name }) => kind === "store" && replay.scratch.includes(name))
      .flatMap((part) => part.nodes);
    const first = new Map(seed.sources.map((topic) => [topic, positions.first(topic)]));
    const isAtFirst = [...from].every(([topic, start]) => isSame(start, positions.first(topic)));
    if (copied.length === 0 || isAtFirst) return [replay];
    return [this.#replayOf(copied, { targets: [], members: [], from: first, to: from }), replay];
  }

  /** Moves a replay's targets to the position that it has reached in a source. */
  advance({ targets, ranges }: Replay, topic: string, reached: Position): void {
    const { positions } = this;
    const { from, to } = ranges.get(topic) as ReplayRange;
    if (to === null || from === to) return;
    for (const part of targets.filter(({ sources }) => sources.includes(topic))) {
      const old = positions.of(part, topic);
      if (part.kind === "sink" && !isBefore(old, reached)) continue;
      positions.move(part, topic, { ...old, ...reached });
    }
  }

  /** Notes that a replay's targets have had a record of a source, so they may skip no later one. */
  begin({ targets }: Replay, topic: string): void {
    for (const part of targets.filter(({ sources }) => sources.includes(topic))) {
      this.positions.move(part, topic, { ...this.positions.of(part, topic), hasBegun: true });
    }
  }

  /** Moves a replay's targets to its end. `times` count where no watermark had been committed. */
  finish(replay: Replay, times: ReadonlyMap<string, SourceTime>): void {
    const { positions } = this;
    for (const [topic, { from, to }] of replay.ranges) {
      if (to === null || from === to) continue;
      const time = to.time ?? times.get(topic);
      const isLast = to.offset === positions.offsets.get(topic);
      if (time && isLast && !positions.times.has(topic)) positions.times.set(topic, time);
      this.advance(replay, topic, { offset: to.offset, time });
    }
  }

  /**
   * Returns the sinks that get the results of the moving stores, and where the replay ends. If a
   * store is at offset 0 and its sink at 50, the sink is muted, and the replay ends at 50. The next
   * one then includes the sink. A table's sink is never muted, because its last row counts.
   */
  #sinksAfter(moving: readonly Part[], from: Vector): { sinks: Part[]; to: Vector } {
    const { positions, behind } = this;
    const to = new Map(Array.from(from.keys(), (topic) => [topic, positions.committed(topic)]));
    const sinks: Part[] = [];
    let end: Vector = to;
    for (const part of positions.parts.filter(({ kind }) => kind === "sink")) {
      if (!part.nodes.some((node) => follows(node, moving))) continue;
      const stop = new Map(to);
      let isMuted = !positions.isBehind(part);
      for (const [topic, start] of from) {
        if (!part.sources.includes(topic)) continue;
        const own = positions.of(part, topic);
        const isAhead = own.offset < 0 || isBefore(start, own);
        isMuted ||= isAhead;
        if (!isAhead) stop.set(topic, start);
        else if (own.offset >= 0 && isBefore(own, positions.committed(topic))) stop.set(topic, own);
      }
      const nodes = part.nodes.filter(
        (node) => follows(node, behind) && (!isMuted || isTableSink(node)),
      );
      if (nodes.length > 0) sinks.push({ ...part, nodes });
      if (!isMuted) continue;
      if (precedes(from, stop) && precedes(stop, end) && !precedes(end, stop)) end = stop;
    }
    return { sinks, to: end };
  }

  #replayOf(nodes: readonly PlanNode[], { targets, members, from, to }: Outline): Replay {
    const { positions } = this;
    const subtopology = ancestryOf(this.#whole, nodes);
    const fed = sourcesOf(nodes);
    const isReplayed = (topic: string) => from.has(topic);
    const isLookedUp = (topic: string) => !isReplayed(topic) && !fed.includes(topic);
    const others = positions.parts.filter(
      (part) =>
        part.kind === "store" &&
        subtopology.nodes.includes(part.nodes[0] as PlanNode) &&
        !targets.includes(part),
    );
    const tables = others.filter(({ sources }) => sources.some(isLookedUp));
    // A live table has dropped the old versions that an as-of join needs, so it is loaded again.
    const hasVersions = (part: Part) =>
      subtopology.stores.some(({ name, keepsHistory }) => keepsHistory && name === part.name);
    const reloads = tables.some(
      (part) => positions.isBehind(part) || part.sources.some(isReplayed) || hasVersions(part),
    );
    const upstream = others.filter(({ sources }) => sources.some(isReplayed));
    const scratch = upstream.filter(
      (part) => !members.includes(part) || upstream.some(hasVersions),
    );
    const borrowed = others.filter(
      (part) => !scratch.includes(part) && !(reloads && tables.includes(part)),
    );
    const partial = scratch.find(({ sources }) =>
      sources.some((topic) => !isReplayed(topic) && !isLookedUp(topic)),
    );
    const rangeOf = (topic: string): ReplayRange => {
      const committed = positions.committed(topic);
      if (isLookedUp(topic)) {
        return { from: reloads ? positions.first(topic) : committed, to: null, needsAll: false };
      }
      // Any other source that is not replayed only shares a sink with the targets.
      const range = { from: from.get(topic) ?? committed, to: to.get(topic) ?? committed };
      const reads = ({ sources }: Part) =>
        sources.includes(topic) && range.from.offset < range.to.offset;
      const starts = targets
        .filter(holdsRecords)
        .filter(reads)
        .map((part) => positions.of(part, topic));
      const needsAll = scratch.some(reads) || starts.some(({ isFilling }) => !isFilling);
      return { ...range, needsAll, hasBegun: starts.some(({ hasBegun }) => hasBegun) };
    };
    const ranges = new Map(
      subtopology.sources.map(({ topicName }) => [topicName, rangeOf(topicName)]),
    );
    return {
      targets,
      subtopology,
      ranges,
      scratch: scratch.map(({ name }) => name),
      borrowed: borrowed.map(({ name }) => name),
      obstacle: obstacleOf({ targets, subtopology, ranges }, partial),
    };
  }
}

interface Outline {
  readonly targets: readonly Part[];
  /** The parts that are at `from`, including those that have no records to replay. */
  readonly members: readonly Part[];
  readonly from: Vector;
  readonly to: Vector;
}

/** Whether a part must get every record exactly once. */
export function holdsRecords({ kind }: Part): boolean {
  return kind === "store" || kind === "keyBy";
}

/** Returns the part of a subtopology that is needed to run some of its nodes. */
export function ancestryOf(whole: Subtopology, targets: readonly PlanNode[]): Subtopology {
  const ownersOf = (stores: readonly (string | null)[]) =>
    whole.nodes.filter((node) => stores.includes(storeOf(whole, node)));
  const needed = reachable(targets, (node) =>
    node.kind === "operator" ? [...node.inputs, ...ownersOf(node.reads)] : node.inputs,
  );
  const sources = whole.sources.filter((node) => needed.includes(node));
  const isRead = (topic: string) => sources.some(({ topicName }) => topicName === topic);
  const isKept = (join: JoinedTopics) => [...join.stream, ...join.table].every(isRead);
  const { time, tableLoads } = whole;
  return {
    ...whole,
    sources,
    nodes: whole.nodes.filter((node) => needed.includes(node)),
    stores: whole.stores.filter(({ name }) => needed.some((node) => storeOf(whole, node) === name)),
    ...(time && { time: { ...time, joins: time.joins.filter(isKept) } }),
    ...(tableLoads && { tableLoads: tableLoads.filter(isKept) }),
  };
}

/** Whether a sink gets the results of one of the stores, with no other store in between. */
function follows(sink: PlanNode, parts: readonly Part[]): boolean {
  const hasStore = (node: PlanNode) => node.kind === "operator" && node.store !== null;
  return reachable([sink], (node) => (hasStore(node) ? [] : node.inputs)).some(
    (node) => hasStore(node) && parts.some(({ nodes }) => nodes.includes(node)),
  );
}

function isTableSink(node: PlanNode): boolean {
  return node.kind === "sink" && node.keepsLastOnly;
}

/** Whether `a` is before `b` in at least one source. */
function precedes(a: Vector, b: Vector): boolean {
  return [...a].some(([topic, position]) => isBefore(position, b.get(topic) as Position));
}

/** `partial` is a store whose scratch copy would lack the records of one of its sources. */
function obstacleOf(
  replay: Pick<Replay, "targets" | "subtopology" | "ranges">,
  partial: Part | undefined,
): string | null {
  const names = replay.targets.filter(holdsRecords).map(({ name }) => name);
  if (names.length === 0) return null;
  if (partial !== undefined) {
    return (
      `The results of ${listed(names)} meet those of "${partial.name}" in a sink, but that store ` +
      `also reads other topics. Rebuild "${partial.name}" too, or start empty with from: "latest".`
    );
  }
  for (const [topic, { from, to }] of replay.ranges) {
    // A sorted source holds the others back, even if it has nothing to replay itself.
    if (replay.subtopology.time?.repartitions.get(topic)?.isSorted) {
      return (
        `The history of "${topic}" cannot be replayed for ${listed(names)}, because that keyBy ` +
        "is sorted for timers or an as-of join, and the order of its earlier records is not " +
        "recorded. Use a new name and put a new keyBy in front of each of its inputs, or start " +
        'empty with from: "latest".'
      );
    }
    if (from.offset < 0 || (to !== null && from.offset > to.offset)) {
      return (
        `The position of ${listed(names)} in "${topic}" is no longer valid, because the app's ` +
        "offsets were moved back or too many other stores were retired since. Rebuild with " +
        "`sordini streams reset APP --store NAME`, or use a new name."
      );
    }
  }
  return null;
}
