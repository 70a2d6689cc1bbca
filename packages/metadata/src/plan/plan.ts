import {
  type Failure,
  failure,
  isFailure,
  type Steps,
  unreachable,
  runToCompletion,
} from "@sordini/base";
import { checkRecord } from "../codec.ts";
import type { Command, Plan, PlanContext, ReplyTo } from "../commands.ts";
import type { Image } from "../image.ts";
import { partitionsPerStepMax } from "../limits.ts";
import { checkConfigLevel, checkRecordLevel } from "../metadata-version.ts";
import {
  planFenceBroker,
  planRegisterBroker,
  planShutDownBroker,
  planUnfenceBroker,
  planUnregisterBroker,
} from "./brokers.ts";
import { planAlterConfigs } from "./configs.ts";
import { planDeleteTopics } from "./delete-topics.ts";
import { planElectLeaders } from "./elections.ts";
import { planFinalizeMetadataVersion } from "./metadata-version.ts";
import { planAlterPartition } from "./partitions.ts";
import { planAllocateProducerIds } from "./producer-ids.ts";
import { planCreatePartitions, planCreateTopics } from "./topics.ts";

/**
 * Returns the records and the reply for `command`, without changing anything. The records take
 * effect when they are committed and replayed. `image` must include every change planned earlier
 * (I12). A Failure or a plan without records can therefore depend on uncommitted changes, and is
 * valid only after those have committed (B35).
 *
 * As a last line of defence, every record is validated with the decoder's rules and against the
 * finalized metadata.version. A committed record that a node cannot decode would crash that node at
 * every start (docs/adr/0022).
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
  planned: Plan | Failure | Steps<Plan | Failure>,
): planned is Steps<Plan | Failure> {
  return "next" in planned;
}

function* checkReadable(image: Image, { records, reply }: Plan): Steps<Failure | null> {
  for (const [index, record] of records.entries()) {
    if (index % partitionsPerStepMax === 0 && index > 0) yield;
    const unsupported = checkRecordLevel(record.kind, image) ?? checkConfigLevel(record, image);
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
): Plan | Failure | Steps<Plan | Failure> {
  switch (command.kind) {
    case "createTopics":
      return planCreateTopics(image, command, context);
    case "deleteTopics":
      return planDeleteTopics(image, command, context);
    case "createPartitions":
      return planCreatePartitions(image, command, context);
    case "alterConfigs":
      return planAlterConfigs(image, command, context);
    case "electLeaders":
      return planElectLeaders(image, command);
    case "unregisterBroker":
      return planUnregisterBroker(image, command, context);
    case "finalizeMetadataVersion":
      return planFinalizeMetadataVersion(image, command);
    case "alterPartition":
      return planAlterPartition(image, command);
    case "allocateProducerIds":
      return planAllocateProducerIds(image, command);
    case "registerBroker":
      return planRegisterBroker(image, command, context);
    case "unfenceBroker":
      return planUnfenceBroker(image, command, context);
    case "fenceBroker":
      return planFenceBroker(image, command, context);
    case "shutDownBroker":
      return planShutDownBroker(image, command);
    default:
      return unreachable(command);
  }
}
