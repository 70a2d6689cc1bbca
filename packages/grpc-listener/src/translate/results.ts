import { errorCode, isFailure } from "@sordini/base";
import type { ListenerSupport, PartitionFailure } from "@sordini/broker";
import type { CurrentLeaderMessage } from "@sordini/rpc";

/** The error fields of a partition that succeeded. */
export const success = { errorCode: 0, errorMessage: "", currentLeader: null } as const;

export interface FailedFields {
  readonly errorCode: number;
  readonly errorMessage: string;
  readonly currentLeader: CurrentLeaderMessage | null;
}

/** Converts a partition's failure to its error code, message and current leader (KIP-951). */
export type FailureFields = (failure: PartitionFailure) => FailedFields;

/** Returns the converter for one listener. It reports the leader's endpoint on that listener. */
export function failureFields(
  broker: Pick<ListenerSupport, "metadata">,
  listener: string,
): FailureFields {
  return ({ error, message, currentLeader }) => {
    const fields = { errorCode: errorCode(error), errorMessage: message };
    const endpoint = currentLeader && broker.metadata.endpointOf(currentLeader.leaderId, listener);
    if (!currentLeader || !endpoint) return { ...fields, currentLeader: null };
    const { host, port } = endpoint;
    return { ...fields, currentLeader: { ...currentLeader, host, port } };
  };
}

/** Returns the error fields of a result, which may be a Failure. */
export function outcome(result: object): { errorCode: number; errorMessage: string } {
  return isFailure(result)
    ? { errorCode: errorCode(result.error), errorMessage: result.message }
    : { errorCode: 0, errorMessage: "" };
}
