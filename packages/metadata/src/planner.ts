import {
  type Failure,
  failure,
  isFailure,
  itemsPerTickMax,
  runToCompletion,
  type Steps,
} from "@sordini/base";
import { checkRecord } from "./codec.ts";
import {
  type AdminCommand,
  adminCommands,
  type Command,
  type CommandReply,
  type ReplyTo,
} from "./commands.ts";
import type { Image } from "./image.ts";
import { checkRecordLevel } from "./metadata-version.ts";
import {
  planFenceBroker,
  planRegisterBroker,
  planShutDownBroker,
  planUnfenceBroker,
} from "./plan/brokers.ts";
import { planDegradeBroker } from "./plan/degrade-broker.ts";
import type { Plan, PlanContext, PlanResult } from "./plan/draft.ts";
import { planCreateInitialUsers } from "./plan/initial-users.ts";
import { planConfirmMoves } from "./plan/confirm-moves.ts";
import { planElectByLogs } from "./plan/log-elections.ts";
import { planAlterPartition } from "./plan/partitions.ts";
import { planAllocateProducerIds } from "./plan/producer-ids.ts";
import { planSetStoreState, planCommitPointers } from "./plan/remote-pointers.ts";

/**
 * Returns the records and the reply for `command`, without changing anything. The records take
 * effect when they are committed and replayed. `image` must include every change planned earlier
 * (I12). A Failure or a plan without records can therefore depend on uncommitted changes, and is
 * valid only after those have committed (B35).
 *
 * As a last line of defence, every record is validated with the decoder's rules and against the
 * finalized metadata.version. A committed record that a node cannot decode would crash that node at
 * every start (docs/design/metadata-quorum.md#changes).
 */
export function plan<C extends Command>(
  image: Image,
  command: C,
  context: PlanContext,
): Plan<ReplyTo<C>> | Failure {
  return runToCompletion(planInSteps(image, command, context));
}

/** Like `plan`, but yields between steps so that a large plan does not block the event loop. */
export function* planInSteps<C extends Command>(
  image: Image,
  command: C,
  context: PlanContext,
): Steps<Plan<ReplyTo<C>> | Failure> {
  const steps = planCommand(image, command, context);
  const planned = (isSteps(steps) ? yield* steps : steps) as Plan<ReplyTo<C>> | Failure;
  return isFailure(planned) ? planned : ((yield* checkReadable(image, planned)) ?? planned);
}

function isSteps(
  planned: PlanResult<CommandReply>,
): planned is Steps<Plan<CommandReply> | Failure> {
  return "next" in planned;
}

function* checkReadable(
  image: Image,
  { records, reply }: Plan<CommandReply>,
): Steps<Failure | null> {
  for (const [index, record] of records.entries()) {
    if (index % itemsPerTickMax === 0 && index > 0) yield;
    const unsupported = checkRecordLevel(record.kind, image);
    if (unsupported !== null) return failure("UNSUPPORTED_VERSION", unsupported);
    const problem = checkRecord(record);
    if (problem === null) continue;
    return failure("INVALID_REQUEST", `${reply.kind} would write an invalid record: ${problem}`);
  }
  return null;
}

function planCommand(
  image: Image,
  command: Command,
  context: PlanContext,
): PlanResult<CommandReply> {
  switch (command.kind) {
    case "alterPartition":
      return planAlterPartition(image, command, context);
    case "allocateProducerIds":
      return planAllocateProducerIds(image, command);
    case "commitPointers":
      return planCommitPointers(image, command);
    case "setStoreState":
      return planSetStoreState(image, command);
    case "registerBroker":
      return planRegisterBroker(image, command, context);
    case "unfenceBroker":
      return planUnfenceBroker(image, command, context);
    case "fenceBroker":
      return planFenceBroker(image, command, context);
    case "degradeBroker":
      return planDegradeBroker(image, command, context);
    case "shutDownBroker":
      return planShutDownBroker(image, command, context);
    case "confirmMoves":
      return planConfirmMoves(image, command, context);
    case "electByLogs":
      return planElectByLogs(image, command, context);
    case "createInitialUsers":
      return planCreateInitialUsers(image, command);
    default:
      return planAdminCommand(image, command, context);
  }
}

function planAdminCommand(
  image: Image,
  command: AdminCommand,
  context: PlanContext,
): PlanResult<CommandReply> {
  // The compiler cannot tell that the definition for `command.kind` accepts this command.
  return adminCommands[command.kind].plan(image, command as never, context);
}
