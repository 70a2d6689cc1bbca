import { clientService, type ReceivedResponseOf } from "@sordini/rpc";
import { SordiniError } from "../errors.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import { shown } from "../options.ts";
import type { StartPosition } from "../types/consumer.ts";
import { askLeaders, type LeadersContext, type Survey } from "./leader-questions.ts";

export interface OffsetQuestion {
  readonly topic: string;
  readonly partition: number;
  /** Milliseconds since 1970, or one of `offsetKinds`. */
  readonly timestampMs: number;
}

/** What to ask for instead of a time. */
export const offsetKinds = { latest: -1, earliest: -2, maxTimestamp: -3 } as const;

export interface FoundOffset {
  readonly topic: string;
  readonly partition: number;
  readonly topicId: string;
  /** -1 when no record is that new. */
  readonly offset: number;
  readonly timestampMs: number;
  readonly leaderEpoch: number;
}

/** The time to ask for; undefined for a plain offset, which needs no question. */
export function timestampOf(position: StartPosition | "maxTimestamp"): number | undefined {
  const kind = typeof position === "string" ? offsetKinds[position] : undefined;
  if (kind !== undefined) return kind;
  if (typeof position === "number") return undefined;
  if (typeof position !== "object" || position === null) throw noPosition(position);
  if (!("timestampMs" in position || "getTime" in position)) throw noPosition(position);
  const timestampMs = "timestampMs" in position ? position.timestampMs : position.getTime();
  if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) return timestampMs;
  throw new SordiniError(
    "INVALID_TIMESTAMP",
    `${timestampMs} is no time: give whole milliseconds since 1970`,
  );
}

/** For programs without types: a bigint, say. */
function noPosition(position: unknown): SordiniError {
  const what = `${shown(position)} is no position: give "earliest", "latest", a number`;
  return new SordiniError("INVALID_REQUEST", `${what}, a Date or { timestampMs }`);
}

/**
 * Asks the partitions' leaders, in the order of the questions. What trying again does not cure in
 * requestTimeoutMs is `refused`; unless that makes an answer of it, the first such error is thrown.
 */
export function listOffsets<Refused = never>(
  context: LeadersContext,
  questions: readonly OffsetQuestion[],
  refused: (question: OffsetQuestion, error: SordiniError) => Refused = throwIt,
): Promise<(FoundOffset | Refused)[]> {
  return askLeaders(context, questions, surveyOf(context, refused));
}

export type FoundOffsets = ReadonlyMap<OffsetQuestion, FoundOffset>;

/**
 * As `listOffsets`, and tells `onRound` before each further round what is known by then. When that
 * returns true, what is missing may take longer than requestTimeoutMs.
 */
export async function findOffsets(
  context: LeadersContext,
  questions: readonly OffsetQuestion[],
  onRound: (found: FoundOffsets) => boolean = () => false,
): Promise<FoundOffsets> {
  const survey = { ...surveyOf(context, throwIt), onRound };
  const answers = await askLeaders(context, questions, survey);
  return new Map(questions.map((question, index) => [question, answers[index] as FoundOffset]));
}

type ListedOffset = ReceivedResponseOf<typeof clientService.listOffsets>["offsets"][number];

function surveyOf<Refused>(
  { brokers }: LeadersContext,
  refused: (question: OffsetQuestion, error: SordiniError) => Refused,
): Survey<OffsetQuestion, ListedOffset, FoundOffset | Refused> {
  return {
    send: async (address, asks) => {
      const partitions = asks.map(({ question: { partition, timestampMs }, ...at }) => ({
        topicId: at.topicId,
        partition,
        leaderEpoch: at.leaderEpoch,
        timestampMs,
      }));
      const { listOffsets: method } = clientService;
      const call = { method, request: { partitions }, ms: 5 * attemptTimeoutMsMax };
      return (await brokers.callAtLeader(address, call)).offsets;
    },
    answerOf: ({ question: { topic, partition }, topicId }, listed) => {
      const { offset, timestampMs, leaderEpoch } = listed;
      return { topic, partition, topicId, offset, timestampMs, leaderEpoch };
    },
    refused,
  };
}

function throwIt(_: OffsetQuestion, error: SordiniError): never {
  throw error;
}
