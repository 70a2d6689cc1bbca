import { entriesPerRequestMax, type Failure, failure } from "@sordini/base";
import { optional } from "valibot";
import type { PlanBalance } from "./balancer/types.ts";
import { type AdminCommand, adminCommands } from "./commands.ts";
import { registeredBrokersMax } from "./limits.ts";
import type { QuorumChange } from "./session.ts";
import {
  type Fields,
  int32,
  list,
  struct,
  text,
  uint32,
  type Schema,
  findProblem,
} from "./command-schemas.ts";

/** What a broker forwards to the active controller for a client. */
export type ForwardedCommand = AdminCommand | QuorumChange | PlanBalance;

const quorumChangeFields: Fields<Omit<QuorumChange, "kind">> = {
  peer: struct({ nodeId: int32, directoryId: text }),
  expectedEndpoints: optional(list(struct({ host: text, port: uint32 }), entriesPerRequestMax)),
};

const forwardedCommands: Record<ForwardedCommand["kind"], { readonly fields: object }> = {
  ...adminCommands,
  addVoter: { fields: quorumChangeFields },
  removeVoter: { fields: quorumChangeFields },
  planBalance: { fields: { drain: list(int32, registeredBrokersMax) } },
};

const commandSchemas = new Map<unknown, Schema<object>>(
  Object.entries(forwardedCommands).map(([kind, { fields }]) => [
    kind,
    struct<object>({ kind: text, ...fields }),
  ]),
);

/**
 * Validates parsed JSON that arrived as a forwarded command. Returns INVALID_REQUEST if it is not a
 * command that clients may send, if a field has the wrong type, or if a list is too long.
 */
export function parseForwardedCommand(value: unknown): ForwardedCommand | Failure {
  const schema = commandSchemas.get((value as { readonly kind?: unknown } | null)?.kind);
  if (schema === undefined) {
    return failure("INVALID_REQUEST", "The active controller does not know this kind of command");
  }
  const problem = findProblem(schema, value);
  if (problem === null) return value as ForwardedCommand;
  return failure("INVALID_REQUEST", `The command is invalid: ${problem}`);
}
