import { isFailure, isRetriable, type NodeId, utf8Encode } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import type { RequestedChange, SchedulerFailure } from "@sordini/queues";
import { partitionOfKey } from "@sordini/client";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type {
  ScheduledRecord,
  ScheduleHistory,
  TickHistory,
} from "../../checkers/schedule-history.ts";
import { delayedTopic } from "../../cluster/sim-cluster.ts";
import { callerNamed, type ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";

export const delayedPartitions = 2;
/** The id and the value of the repeating job. */
export const repeatingId = "tick";
/** A record with this delay must outlast the run, whatever one clock says. */
const longDelayMs = 86_400_000;

type Request = Parameters<BrokerApi["alterSchedule"]>[0];

interface Change {
  readonly change: RequestedChange;
  readonly record: ScheduledRecord | null;
}

const blank = { atMs: -1, delayMs: 0, partition: -1, key: null, value: null, headers: [] };
const registration: Change = {
  record: null,
  change: {
    ...blank,
    id: repeatingId,
    action: "schedule",
    cron: "* * * * * *",
    partition: 0,
    value: utf8Encode(repeatingId),
  },
};

/**
 * Schedules, adds, repeats and cancels records. It retries each request until it has a response,
 * and sends some again much later, as a network that has delayed a copy would.
 */
export class ScheduleWriter extends LoadLoop {
  /** True while a request has no response. */
  isBusy = false;
  readonly #client: ClusterClient;
  readonly #history: ScheduleHistory;
  readonly #ticks: TickHistory;
  readonly #writerId: string;
  #coordinatorId: NodeId | undefined;
  #sequence = 0;
  #recordCount = 0;
  #idCount = 0;

  constructor(client: ClusterClient, history: ScheduleHistory, ticks: TickHistory) {
    super();
    this.#client = client;
    this.#history = history;
    this.#ticks = ticks;
    this.#writerId = `w${client.process.nodeId}`;
  }

  /** Cancels the ids. No other request for them may be in flight. */
  cancel(ids: readonly string[]): Promise<void> {
    return this.#alter(ids.map(cancellationOf));
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.#client;
    await process.sleep(chance.within(0, 300));
    if (this.isStopped) return;
    await this.#alter(Array.from({ length: chance.between(1, 5) }, () => this.#drawChange()));
  }

  #drawChange(): Change {
    const { process, chance } = this.#client;
    if (chance.isHit(0.1)) return registration;
    if (chance.isHit(0.2)) return this.#drawAdd();
    const isNew = chance.isHit(0.5);
    const index = isNew ? ++this.#idCount : this.#idCount - chance.between(0, 3);
    const id = `${this.#writerId}.${index}`;
    if (!isNew && chance.isHit(0.6)) return cancellationOf(id);
    const name = `${id}/${this.#recordCount++}`;
    const delayMs = chance.isHit(0.1) ? longDelayMs : chance.between(0, chance.pick([200, 1_500]));
    const dueMs = Math.floor(process.wallMs()) + delayMs;
    const isDelay = chance.isHit(0.5);
    const key = chance.isHit(0.5) ? utf8Encode(`${chance.between(0, 9)}`) : null;
    const partition = chance.pick([-1, -1, 0, 1]);
    const expected = partition >= 0 ? partition : key && partitionOfKey(key, delayedPartitions);
    const record = { name, id, dueMs, isDelay, deduplicateMs: 0, partition: expected };
    this.#history.onSent(record);
    const time = isDelay ? { delayMs } : { atMs: dueMs };
    const content = { partition, key, value: utf8Encode(name) };
    return { record, change: { ...blank, ...time, ...content, id, action: "schedule" } };
  }

  /** Draws a job without a delay, whose id has often been used before. */
  #drawAdd(): Change {
    const { process, chance } = this.#client;
    const id = `${this.#writerId}.once${chance.between(0, this.#recordCount >> 3)}`;
    const name = `${id}/${this.#recordCount++}`;
    const deduplicateMs = chance.pick([300, 1_500, longDelayMs]);
    const dueMs = Math.floor(process.wallMs());
    const record = { name, id, dueMs, isDelay: true, deduplicateMs, partition: null };
    this.#history.onSent(record);
    const change = { ...blank, id, action: "add", deduplicateMs, value: utf8Encode(name) };
    return { record, change };
  }

  async #alter(drawn: readonly Change[]): Promise<void> {
    const { process, chance, cluster } = this.#client;
    const changes = drawn.map(({ change }) => change);
    const sequence = this.#sequence++;
    const request = { topic: delayedTopic, writerId: this.#writerId, sequence, changes };
    this.isBusy = true;
    let results = await this.#send(request);
    // Some responses are ignored, as if they had been lost.
    while (results === null || isFailure(results) || chance.isHit(0.1)) {
      if (results !== null && isFailure(results) && !isRetriable(results.error)) {
        throw new InvariantViolation("L18", `a valid request failed: ${results.message}`);
      }
      await process.sleep(this.isStopped ? 200 : 30);
      results = await this.#send(request);
    }
    results.forEach((result, i) => {
      const { change, record } = drawn[i] as Change;
      if (isFailure(result)) throw new InvariantViolation("L18", `${change.id}: ${result.message}`);
      if (change === registration.change) this.#ticks.isRegistered = true;
      else if (change.id === repeatingId) this.#ticks.onCancelled(result.isRemoved);
      else if (record && change.action === "add") this.#history.onAdded(record, result.isDuplicate);
      else this.#history.onChanged(change.id, record, result.isRemoved);
      if (result.isDuplicate) cluster.counts.add("scheduled records deduplicated");
      if (result.isRemoved) cluster.counts.add("scheduled records removed");
    });
    this.isBusy = false;
    if (chance.isHit(0.2)) process.after(chance.within(0, 1_500), () => void this.#send(request));
  }

  async #send(request: Request) {
    const { chance, cluster } = this.#client;
    const broker = this.#coordinatorId ?? chance.pick(cluster.brokerIds);
    const context = { caller: callerNamed(this.#writerId), timeoutMs: 900 };
    const result = await this.#client.request(broker, "alterSchedule", ({ api }) =>
      api.alterSchedule(request, context),
    );
    const reply = result.outcome === "responded" ? result.reply : null;
    const refusal: SchedulerFailure | null = reply !== null && isFailure(reply) ? reply : null;
    this.#coordinatorId = reply !== null && refusal === null ? broker : refusal?.coordinatorId;
    return reply;
  }
}

function cancellationOf(id: string): Change {
  return { change: { ...blank, id, action: "cancel" }, record: null };
}
