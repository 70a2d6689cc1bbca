import { describeSchedule } from "@sordini/wire";
import { inChunks } from "../../cluster/chunks.ts";
import { isRetriableError, throwIfError } from "../../cluster/coordinators.ts";
import type { LeadersContext } from "../../cluster/leader-calls.ts";
import type { SordiniError } from "../../errors.ts";
import { concurrentGroupsMax, surveyCallMs } from "../../limits.ts";
import type { Address } from "../../runtime/address.ts";
import { settled } from "../items.ts";

/** Counts the scheduled records of each topic. Apache Kafka has none. */
export async function countScheduled(
  context: LeadersContext,
  topics: readonly string[],
): Promise<ReadonlyMap<string, number | SordiniError>> {
  const { isSordini } = await context.brokers.capabilities();
  // The first outage ends the requests, because an unresponsive coordinator would cost minutes.
  let outage: SordiniError | null = null;
  const entryOf = async (topic: string): Promise<[string, number | SordiniError]> => {
    if (!isSordini || outage !== null) return [topic, outage ?? 0];
    const outcome = await settled(topic, requestCount(context, topic));
    if (outcome.error === null) return [topic, outcome.value];
    if (isRetriableError(outcome.error)) outage = outcome.error;
    return [topic, outcome.error];
  };
  const distinct = [...new Set(topics)];
  return new Map(
    await inChunks(distinct, concurrentGroupsMax, (chunk) => Promise.all(chunk.map(entryOf))),
  );
}

async function requestCount({ brokers, metadata }: LeadersContext, topic: string): Promise<number> {
  const send = async (anyBroker: Address, timeoutMs: number) => {
    const request = { api: describeSchedule, body: { topic }, timeoutMs };
    const response = await brokers.connections.request(anyBroker, request);
    const coordinator = response.errorCode ? metadata.addressOf(response.coordinatorId) : undefined;
    if (coordinator === undefined) return throwIfError(response);
    return throwIfError(await brokers.connections.request(coordinator, request));
  };
  const options = { attemptMs: surveyCallMs, timeoutMs: surveyCallMs };
  return (await brokers.withAnyBroker(send, options)).scheduled;
}
