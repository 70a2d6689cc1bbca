import { joinBytes } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import * as wire from "@sordini/wire";
import { type Api, apis, decodeResponse, encodeResponse, type RequestHeader } from "@sordini/wire";

const leaderNotAvailable = 5;
const notLeader = 6;
const timedOut = 7;
const coordinatorNotAvailable = 15;
const notCoordinator = 16;

/** Kafka's APIs, and Sordini's private ones. */
const allApis = [...Object.values(apis), ...Object.values<unknown>(wire)] as Api[];
const ofLeaders: readonly Api[] = [apis.produce, apis.fetch, apis.listOffsets];
const ofCoordinators: readonly Api[] = [
  apis.offsetCommit,
  apis.offsetFetch,
  apis.joinGroup,
  apis.syncGroup,
  apis.heartbeat,
  apis.consumerGroupHeartbeat,
  apis.shareGroupHeartbeat,
  apis.initProducerId,
  apis.txnOffsetCommit,
  apis.endTxn,
];

/** Returns the response frame with a retriable error in one of its error fields, if it has any. */
export function withRetriableError(
  request: RequestHeader,
  frame: Uint8Array,
  chance: Chance,
): Uint8Array {
  const api = allApis.find(({ key }) => key === request.apiKey) as Api;
  const { response } = decodeResponse(api, request.apiVersion, frame.subarray(4));
  const parts = successfulParts(response);
  if (parts.length === 0) return frame;
  const part = chance.pick(parts);
  Object.assign(part, { errorCode: chance.pick(errorsOf(api)) });
  if ("records" in part) Object.assign(part, { records: new Uint8Array(0), acquiredRecords: [] });
  return joinBytes(encodeResponse(api, request, response));
}

/** Each of these errors leaves open whether the request has taken effect. */
function errorsOf(api: Api): readonly number[] {
  if (api === apis.metadata) return [leaderNotAvailable, timedOut];
  if (ofLeaders.includes(api)) return [notLeader, timedOut];
  if (ofCoordinators.includes(api)) return [coordinatorNotAvailable, notCoordinator, timedOut];
  return [timedOut];
}

function successfulParts(value: unknown): object[] {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  const nested = Object.values(value).flatMap(successfulParts);
  return "errorCode" in value && value.errorCode === 0 ? [value, ...nested] : nested;
}
