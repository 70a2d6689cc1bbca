import { assert, type Failure, isFailure } from "@sordini/base";
import type { AllocateProducerIds, AllocateProducerIdsReply } from "../broker-commands.ts";
import type { Image } from "../image.ts";
import { producerIdsPerBlock } from "../limits.ts";
import { registeredProcess } from "./brokers.ts";
import { Draft, type Plan } from "./draft.ts";

/** Allocates a block of unique producer ids. The broker may use it only after the commit (I29). */
export function planAllocateProducerIds(
  image: Image,
  command: AllocateProducerIds,
): Plan<AllocateProducerIdsReply> | Failure {
  const broker = registeredProcess(image, command);
  if (isFailure(broker)) return broker;
  const firstProducerId = image.nextProducerId;
  const nextProducerId = firstProducerId + producerIdsPerBlock;
  assert(Number.isSafeInteger(nextProducerId), "producer ids are exhausted");
  const draft = new Draft(image);
  draft.add({ kind: "producerIdsGiven", v: 1, nextProducerId });
  return draft.plan({ kind: "allocateProducerIds", firstProducerId, count: producerIdsPerBlock });
}
