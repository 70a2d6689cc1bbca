import { EpochHistory, type NodeId } from "@sordini/base";
import { completeReplicas, eligibilityAfter, type Membership } from "../src/eligibility.ts";
import { type LogSummary, mostCompleteLog, type uncleanCandidates } from "../src/log-comparison.ts";

// This is a model of one partition with three replicas and min.insync.replicas=2. It visits every
// order of writes, replication, commits, crashes and elections within its bounds, and checks that
// each elected leader has all committed records (docs/design/replication.md#elections).

export interface ModelOptions {
  readonly epochsMax: number;
  readonly recordsMax: number;
  /** What may happen once to the disk of replica 0, while its process is down. */
  readonly fault: "none" | "replaced" | "shortened" | "rolledBack";
  readonly choose?: typeof mostCompleteLog;
  /** If set, it is also a loss if an unclean election among these logs could erase the log. */
  readonly unclean?: typeof uncleanCandidates;
}

interface Log {
  /** One digit for each record: the epoch that wrote it. */
  readonly records: string;
  /** The epoch that this replica began at its log end as a leader, or 0. */
  readonly begun: number;
}

interface State extends Membership {
  readonly logs: readonly Log[];
  readonly leader: NodeId;
  readonly epoch: number;
  readonly committed: string;
  /** True if the last committed record was written in an earlier epoch than it was committed. */
  readonly isInherited: boolean;
  readonly backup: Log | null;
  readonly isDiskFaulty: boolean;
}

type Step = readonly [action: string, next: State];

const replicas = [0, 1, 2];
const subsets = [[0], [1], [2], [0, 1], [0, 2], [1, 2], replicas];
const minIsr = 2;
const emptyLog: Log = { records: "", begun: 0 };

/** Returns the number of states, and the shortest history that loses a record, if there is one. */
export function explore(options: ModelOptions): { states: number; loss: string[] | null } {
  const start: State = {
    logs: [emptyLog, emptyLog, emptyLog],
    isr: replicas,
    leader: -1,
    epoch: 0,
    committed: "",
    isInherited: false,
    backup: null,
    isDiskFaulty: false,
  };
  const seen = new Set<string>();
  const queue = [{ state: start, history: "" }];
  for (const { state, history } of queue) {
    for (const [action, next] of stepsOf(state, options)) {
      const key = keyOf(next);
      if (seen.has(key)) continue;
      seen.add(key);
      const isLost =
        next.logs[next.leader]?.records.startsWith(next.committed) === false ||
        canBeErased(next, options);
      if (isLost) return { states: seen.size, loss: `${history}${action}`.split("\n") };
      queue.push({ state: next, history: `${history}${action}\n` });
    }
  }
  return { states: seen.size, loss: null };
}

/** Returns true if an unclean election could choose an empty log after a commit. */
function canBeErased(state: State, { unclean }: ModelOptions): boolean {
  if (unclean === undefined || state.isr.length > 0 || state.committed === "") return false;
  return subsets.some((present) => {
    const logs = present.map((id) => summaryOf(state, id));
    const away = replicas.filter((id) => !present.includes(id));
    return mostCompleteLog(unclean(logs, away))?.logEnd === 0;
  });
}

function* stepsOf(state: State, options: ModelOptions): Generator<Step> {
  if (state.leader !== -1) yield* replicationSteps(state, options);
  for (const id of state.isr) {
    const isr = state.isr.filter((member) => member !== id);
    const leader = state.leader === id ? -1 : state.leader;
    yield [`${id} leaves the ISR`, withIsr({ ...state, leader }, isr)];
  }
  if (state.epoch < options.epochsMax) yield* electionSteps(state, options);
  if (!state.isDiskFaulty) yield* diskSteps(state, options);
}

function* replicationSteps(state: State, { recordsMax }: ModelOptions): Generator<Step> {
  const { leader, epoch, isr, committed } = state;
  const { records } = logOf(state, leader);
  if (records.length < recordsMax) {
    yield [`${leader} writes`, withLog(state, leader, { records: records + epoch, begun: 0 })];
  }
  const earlierEpochs = records.replaceAll(String(epoch), "");
  for (const id of replicas) {
    const own = logOf(state, id).records;
    if (!records.startsWith(own)) {
      yield [`${id} truncates`, withLog(state, id, { records: own.slice(0, -1), begun: 0 })];
      continue;
    }
    const copied = { records: records.slice(0, own.length + 1), begun: 0 };
    if (own !== records) yield [`${id} copies a record`, withLog(state, id, copied)];
    if (!isr.includes(id) && own.startsWith(committed) && own.startsWith(earlierEpochs)) {
      yield [
        `${id} joins the ISR`,
        withIsr(
          state,
          [...isr, id].sort((a, b) => a - b),
        ),
      ];
    }
  }
  const next = records.slice(0, committed.length + 1);
  const hasNext = (id: NodeId) => {
    const own = logOf(state, id).records;
    return own.startsWith(next) && records.startsWith(own);
  };
  if (next !== committed && isr.length >= minIsr && isr.every(hasNext)) {
    const isInherited = !next.endsWith(String(epoch));
    yield [`${leader} commits`, { ...state, committed: next, isInherited }];
  }
}

function* electionSteps(state: State, { choose = mostCompleteLog }: ModelOptions): Generator<Step> {
  for (const id of state.isr) {
    if (id !== state.leader) yield [`${id} is elected from the ISR`, withLeader(state, id)];
  }
  if (state.isr.length > 0) return;
  const eligible = completeReplicas(state);
  for (const present of subsets) {
    if (!isPromised(state, present)) continue;
    const logs = present.map((id) => summaryOf(state, id));
    for (const order of [logs, logs.toReversed()]) {
      const winner = choose(order, eligible)?.brokerId;
      if (winner === undefined) continue;
      const action = `${winner} is elected among ${present.join(", ")}`;
      yield [action, withIsr(withLeader(state, winner), [winner])];
    }
  }
}

/**
 * Returns false in the two states that the logs cannot reveal. In both, an eligible replica has an
 * undetected disk fault. Either another machine is away, or the disk has brought back records that
 * a later leader had replaced with inherited ones, and nothing has been committed since.
 */
function isPromised(state: State, present: readonly NodeId[]): boolean {
  const { isDiskFaulty, isInherited, committed } = state;
  if (!isDiskFaulty || !completeReplicas(state).includes(0) || !present.includes(0)) return true;
  const hasDiverged = !committed.startsWith(logOf(state, 0).records.slice(0, committed.length));
  return present.length === replicas.length && !(hasDiverged && isInherited);
}

function* diskSteps(state: State, { fault }: ModelOptions): Generator<Step> {
  const log = logOf(state, 0);
  if (fault === "rolledBack" && state.backup === null) {
    yield ["0 is backed up", { ...state, backup: log }];
  }
  // A restarted process is never in the ISR.
  if (state.isr.includes(0)) return;
  const faulty = { ...state, isDiskFaulty: true, backup: null };
  if (state.backup !== null) yield ["0 is rolled back", withLog(faulty, 0, state.backup)];
  if (fault === "replaced") {
    yield ["0 gets a new disk", withIsr(withLog(faulty, 0, emptyLog), state.isr, [0])];
  }
  if (fault !== "shortened") return;
  for (let end = 0; end <= log.records.length; end++) {
    const shortened = { records: log.records.slice(0, end), begun: 0 };
    yield [`0 keeps ${end} records`, withLog(faulty, 0, shortened)];
  }
}

function withIsr(state: State, isr: readonly NodeId[], incomplete: readonly NodeId[] = []): State {
  const { elr } = eligibilityAfter(state, { isr, replicas }, { minIsr, incomplete });
  return { ...state, isr, elr };
}

function withLeader(state: State, leader: NodeId): State {
  const epoch = state.epoch + 1;
  return withLog({ ...state, leader, epoch }, leader, { ...logOf(state, leader), begun: epoch });
}

function withLog(state: State, id: NodeId, log: Log): State {
  return { ...state, logs: state.logs.with(id, log) };
}

function logOf({ logs }: State, id: NodeId): Log {
  return logs[id] as Log;
}

function summaryOf(state: State, brokerId: NodeId): LogSummary {
  const { records, begun } = logOf(state, brokerId);
  let history = EpochHistory.empty;
  for (let start = 0; start < records.length; start++) {
    history = history.assign({ epoch: Number(records[start]), start });
  }
  if (begun > 0) history = history.assign({ epoch: begun, start: records.length });
  return { brokerId, logStart: 0, logEnd: records.length, epochs: history.entries };
}

/** Replicas 1 and 2 are interchangeable, so states that only swap them have the same key. */
function keyOf(state: State): string {
  const { leader, isr, elr, epoch, committed, backup, isDiskFaulty } = state;
  const [first, ...others] = state.logs.map(({ records, begun }, id) => {
    const role = [id === leader, isr.includes(id), elr?.includes(id)].indexOf(true);
    return `${records}.${begun}.${role}`;
  });
  const disk = [isDiskFaulty, backup?.records, backup?.begun];
  return [first, ...others.sort(), epoch, committed, state.isInherited, ...disk].join();
}
