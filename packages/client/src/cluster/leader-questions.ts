import { formatEndpoint } from "@sordini/base";
import type { CurrentLeaderMessage } from "@sordini/rpc";
import { errorOf, SordiniError } from "../errors.ts";
import { partitionsPerRequestMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { TopicPartition } from "../types/topic.ts";
import { pause, retryDelayMs, wideRetryDelayMs } from "../waiting.ts";
import type { Wait } from "../waits.ts";
import type { Address } from "../runtime/address.ts";
import type { Brokers } from "./brokers.ts";
import { inChunks } from "./chunks.ts";
import type { Metadata, TopicInfo } from "./metadata.ts";

export interface LeadersContext {
  readonly runtime: Runtime;
  readonly brokers: Brokers;
  readonly metadata: Metadata;
  readonly topicTimeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** Tracks what the call is waiting for, for `onWaiting`. */
  readonly wait?: Wait | undefined;
}

/** A per-partition query, with the topic id and leader epoch to send it with. */
export interface Ask<Question> {
  readonly question: Question;
  readonly topicId: string;
  readonly leaderEpoch: number;
}

/** The error fields of one partition in a leader's response. */
export interface LeaderResult {
  readonly errorCode: number;
  readonly errorMessage: string;
  readonly currentLeader: CurrentLeaderMessage | null;
}

export interface Survey<Question, Result extends LeaderResult, Answer> {
  /** Sends one request to one leader. Results are in the order of `routed`. */
  send(address: Address, asks: readonly Ask<Question>[]): Promise<readonly Result[]>;
  answerOf(ask: Ask<Question>, result: Result): Answer;
  /** Handles an error that is not retriable or outlasted requestTimeoutMs. May throw. */
  refused(question: Question, error: SordiniError): Answer;
  /** Called before each retry with the results so far. Return true to ignore the deadline. */
  onRound?(found: ReadonlyMap<Question, Answer>): boolean;
}

/**
 * Sends per-partition queries to the partitions' leaders in parallel, and retries when leaders
 * move. Returns the results in the order of the queries.
 */
export async function askLeaders<Question extends TopicPartition, Result extends LeaderResult, A>(
  context: LeadersContext,
  questions: readonly Question[],
  survey: Survey<Question, Result, A>,
): Promise<A[]> {
  const { brokers, metadata, runtime, signal, wait } = context;
  const { clock, rng } = runtime;
  const deadlineMs = clock.monotonicMs() + brokers.requestTimeoutMs;
  const found = new Map<Question, A>();
  const refuse = (question: Question, error: SordiniError): void => {
    found.set(question, survey.refused(question, error));
  };
  let lastError: SordiniError | null = null;
  for (let attempt = 1; found.size < questions.length; attempt++) {
    const open = questions.filter((question) => !found.has(question));
    if (lastError !== null) {
      const isPatient = survey.onRound?.(found) ?? false;
      if (!isPatient && clock.monotonicMs() >= deadlineMs) {
        for (const question of open) refuse(question, lastError);
        break;
      }
      wait?.failed(lastError);
      const delayMs = Math.max(retryDelayMs(rng, attempt - 1), wideRetryDelayMs(open.length));
      await pause(runtime, delayMs, signal);
      lastError = await metadata.tryRefresh();
    }
    if (wait !== undefined) wait.places = placesOf(open);
    const { byLeader, unled } = await groupByLeader(context, { questions: open, refuse });
    const asked = [...byLeader.values()].map(({ address, asks }) =>
      inChunks(asks, partitionsPerRequestMax, (chunk) =>
        askLeader(metadata, { address, asks: chunk, survey }),
      ),
    );
    for (const outcomes of await Promise.all(asked)) {
      for (const { question, answer } of outcomes) {
        if (!(answer instanceof SordiniError)) found.set(question, answer);
        else if (answer.retriable) lastError = answer;
        else refuse(question, answer);
      }
    }
    if (unled.length > 0) lastError ??= new SordiniError("LEADER_NOT_AVAILABLE", noLeader(unled));
  }
  return questions.map((question) => found.get(question) as A);
}

async function groupByLeader<Question extends TopicPartition>(
  { brokers, metadata, topicTimeoutMs, signal, wait }: LeadersContext,
  {
    questions,
    refuse,
  }: {
    readonly questions: readonly Question[];
    readonly refuse: (question: Question, error: SordiniError) => void;
  },
) {
  const search = { topicTimeoutMs, timeoutMs: brokers.requestTimeoutMs, signal, wait };
  const byLeader = new Map<string, { address: Address; asks: Ask<Question>[] }>();
  /** Queries for partitions without a leader, which are retried in the next round. */
  const unled: Question[] = [];
  /** Each topic is looked up only once, because the lookup of a missing topic is slow. */
  const topics = new Map<string, TopicInfo | SordiniError>();
  for (const question of questions) {
    const name = question.topic;
    const topic = topics.get(name) ?? (await metadata.lookUp(name, search).catch(sordiniErrorOr));
    topics.set(name, topic);
    if (topic instanceof SordiniError) {
      refuse(question, topic);
      continue;
    }
    if (topic.partitions[question.partition] === undefined) {
      refuse(question, noPartition(question));
      continue;
    }
    const leader = metadata.leaderOf(topic, question.partition);
    if (leader === undefined) {
      unled.push(question);
      continue;
    }
    const key = formatEndpoint(leader.address);
    const group = byLeader.get(key) ?? { address: leader.address, asks: [] };
    byLeader.set(key, group);
    group.asks.push({ question, topicId: topic.topicId, leaderEpoch: leader.epoch });
  }
  return { byLeader, unled };
}

function sordiniErrorOr(error: unknown): SordiniError {
  if (error instanceof SordiniError) return error;
  throw error;
}

interface Outcome<Question, A> {
  readonly question: Question;
  readonly answer: A | SordiniError;
}

async function askLeader<Question extends TopicPartition, Result extends LeaderResult, A>(
  metadata: Metadata,
  {
    address,
    asks,
    survey,
  }: {
    readonly address: Address;
    readonly asks: readonly Ask<Question>[];
    readonly survey: Survey<Question, Result, A>;
  },
): Promise<Outcome<Question, A>[]> {
  let results: readonly Result[];
  try {
    results = await survey.send(address, asks);
  } catch (error) {
    return asks.map(({ question }) => ({ question, answer: error as SordiniError }));
  }
  // Reuse retriable errors: `callLeaders` keeps only one, and stack traces are expensive.
  const passing = new Map<number, SordiniError>();
  return asks.map((ask, index) => {
    const { question, topicId } = ask;
    const { topic, partition } = question;
    const result = results[index];
    if (result === undefined) return { question, answer: noAnswer(question) };
    const { errorCode, errorMessage, currentLeader } = result;
    if (currentLeader !== null) {
      metadata.learnLeader({ name: topic, topicId }, partition, currentLeader);
    }
    if (errorCode === 0) return { question, answer: survey.answerOf(ask, result) };
    const answer = passing.get(errorCode) ?? errorOf(errorCode, errorMessage, { topic, partition });
    if (answer.retriable) passing.set(errorCode, answer);
    return { question, answer };
  });
}

/** The error for a partition number that the topic does not have. */
export function noPartition(place: { topic: string; partition: number }): SordiniError {
  const { topic, partition } = place;
  const what = `Partition ${partition} of topic "${topic}" does not exist`;
  return new SordiniError("UNKNOWN_TOPIC_OR_PARTITION", what, { topic, partition });
}

function noAnswer({ topic, partition }: TopicPartition): SordiniError {
  const what = `The broker's response is missing ${topic}-${partition}`;
  return new SordiniError("UNKNOWN_SERVER_ERROR", what, { topic, partition });
}

function noLeader(questions: readonly TopicPartition[]): string {
  const places = placesOf(questions);
  const names = places.slice(0, 5).map(({ topic, partition }) => `${topic}-${partition}`);
  const more = places.length > names.length ? ` and ${places.length - names.length} more` : "";
  return `No leader is known for ${names.join(", ")}${more}`;
}

/** Returns each partition once, even if several queries refer to it. */
function placesOf(questions: readonly TopicPartition[]): TopicPartition[] {
  const places = new Map(questions.map((each) => [`${each.topic}-${each.partition}`, each]));
  return [...places.values()];
}
