import { entriesPerRequestMax, type Failure, failure } from "@sordini/base";
import type { PlanBalance } from "./balancer/types.ts";
import { type AdminCommand, adminCommands } from "./commands.ts";
import { registeredBrokersMax } from "./limits.ts";
import type { QuorumChange } from "./session.ts";
import {
  type Fields,
  int32,
  list,
  optional,
  struct,
  text,
  uint32,
  type Validator,
} from "./shapes.ts";

/** What a broker forwards to the active controller for a client (docs/adr/0034). */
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

const commandShapes = new Map<unknown, Validator>(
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
  const shape = commandShapes.get((value as { readonly kind?: unknown } | null)?.kind);
  if (shape === undefined) {
    return failure("INVALID_REQUEST", "The active controller does not know this kind of command");
  }
  const problem = shape(value, new Map());
  if (problem === null) return value as ForwardedCommand;
  return failure("INVALID_REQUEST", `The command is invalid: ${problem}`);
}
