import { Metadata, type StatusObject, status } from "@grpc/grpc-js";
import { type ConnectError, type SecurityProblem, securityProblems } from "@sordini/security";

// A channel replaces the status of a call that it never sent with one that carries this trailer.
const notSentKey = "sordini-not-sent";

/** Returns the status of a call that was not sent because of `error`. */
export function notSentStatus({ problem, message }: ConnectError): StatusObject {
  const metadata = new Metadata();
  metadata.set(notSentKey, problem ?? "network");
  return { code: status.UNAVAILABLE, details: message, metadata };
}

/** The inverse of `notSentStatus`. Returns null for any other status. */
export function notSentReasonOf(
  metadata: Metadata | undefined,
): SecurityProblem | "network" | null {
  const [reason] = metadata?.get(notSentKey) ?? [];
  if (reason === undefined) return null;
  return securityProblems.find((problem) => problem === reason) ?? "network";
}
