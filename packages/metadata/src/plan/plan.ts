import {
  type Failure,
  failure,
  isFailure,
  type Steps,
  unreachable,
  runToCompletion,
} from "@sordini/base";
import { whyUnreadable } from "../codec.ts";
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
 * Decides what `command` does to `image`, and changes nothing: the records take effect when they
 * are replayed, after they have committed. The image must hold every change that was planned
 * before, since the next plan builds on it (I12). So a Failure, or a plan without records, may rest
 * on changes that are still in flight: it is true only once those have committed (B35).
 *
 * Every record is held against the reader's own rules, whatever the commands' checks have let pass:
 * a committed record that no reader takes would end every node that replays it, at each start. So
 * would one of a kind that some nodes do not know yet (docs/adr/0022).
 */
export function plan<C extends Command>(
  image: Image,
  command: C,
  context: PlanContext,
): Plan<ReplyTo<C>> | Failure {
  return runToCompletion(planInSteps(image, command, context));
}

/** The same; a plan of thousands of partitions may be interrupted between its steps. */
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
    const notYet = checkRecordLevel(record.kind, image) ?? checkConfigLevel(record, image);
    if (notYet !== null) return failure("UNSUPPORTED_VERSION", notYet);
    const why = whyUnreadable(record);
    if (why === null) continue;
    return failure("INVALID_REQUEST", `${reply.kind} asks for what cannot be written: ${why}`);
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
