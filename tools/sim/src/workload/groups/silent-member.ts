import { isFailure, type Millis } from "@sordini/base";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { clockRateMax, sessionMs } from "../../cluster/shape.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { GroupClient } from "./group-client.ts";

const groupId = "long-session";
const groupSessionMs: Millis = 4 * sessionMs;
const submitMs = 500;

/**
 * The only member of a group whose `consumer.session.timeout.ms` is longer than the broker's. It
 * stays silent for longer than the broker's timeout, and must still be a member afterwards (I39).
 */
export class SilentMember extends LoadLoop {
  readonly #client: GroupClient;
  #joins = 0;
  #violation: string | null = null;

  constructor(client: ClusterClient) {
    super();
    this.#client = new GroupClient(groupId, client);
  }

  /** The partition of the offsets topic that holds the group. */
  get partition() {
    return this.#client.partition;
  }

  /** Throws if the member was removed before the group's session timeout. */
  check(): void {
    if (this.#violation !== null) throw new InvariantViolation("I39", this.#violation);
  }

  protected override async next(): Promise<void> {
    const { process, cluster } = this.#client.client;
    await process.sleep(100);
    if (!this.#isConfigured()) return this.#configure();
    const memberId = `silent/${++this.#joins}`;
    const sentMs = cluster.nowMs;
    const joined = await this.#heartbeat(memberId, 0);
    if (joined === null || isFailure<typeof joined>(joined)) return;
    await process.sleep(sessionMs + 200);
    if (this.isStopped) return;
    const left = await this.#heartbeat(memberId, -1);
    const silentMs = Math.round(cluster.nowMs - sentMs);
    if (left === null || silentMs >= groupSessionMs / clockRateMax) return;
    if (!isFailure<typeof left>(left)) {
      cluster.counts.add("sessions extended by a group config");
    } else if (left.error === "UNKNOWN_MEMBER_ID" && this.#client.isAtCoordinator) {
      this.#violation =
        `${memberId} was removed from ${groupId} within ${silentMs} ms, ` +
        `but the group's session timeout is ${groupSessionMs} ms`;
    }
  }

  /** A broker that starts later learns the config before it can become the coordinator. */
  #isConfigured(): boolean {
    const brokers = [...this.#client.client.cluster.nodes()].flatMap(({ broker }) => broker ?? []);
    const knowing = brokers.filter(
      ({ metadata }) => metadata.consumerSessionTimeoutMs(groupId) === groupSessionMs,
    );
    return knowing.length > 0 && knowing.length === brokers.length;
  }

  async #configure(): Promise<void> {
    const resource = { type: "group", name: groupId } as const;
    const changes = [{ resource, key: "consumer.session.timeout.ms", value: `${groupSessionMs}` }];
    const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
    await this.#client.client.submit(command, submitMs);
  }

  /** Joins with epoch 0, and leaves with epoch -1. */
  #heartbeat(memberId: string, memberEpoch: 0 | -1) {
    const isJoining = memberEpoch === 0;
    return this.#client.submit({
      kind: "consumerHeartbeat",
      groupId,
      memberId,
      memberEpoch,
      instanceId: null,
      rackId: null,
      serverAssignor: null,
      rebalanceTimeoutMs: isJoining ? groupSessionMs : null,
      subscribedTopicNames: isJoining ? ["no-such-topic"] : null,
      subscribedTopicRegex: null,
      owned: isJoining ? [] : null,
    });
  }
}
