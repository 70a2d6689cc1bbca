import { type ErrorName, errorName, type Offset } from "@sordini/base";
import { apis } from "@sordini/wire";
import type { Access } from "../../checkers/security/security-state.ts";
import { dataTopic, firstUser, guardedGroup, idleTopic, restrictedUsers } from "./accounts.ts";
import type { Mark } from "./broker-watch.ts";
import type { ScramConnection } from "./scram-connection.ts";
import { SecureClient } from "./secure-client.ts";

/** The session that an incremental fetch continues (KIP-227). */
interface FetchSession {
  readonly sessionId: number;
  readonly sessionEpoch: number;
}

const newSession: FetchSession = { sessionId: 0, sessionEpoch: 0 };
const parkedMs = 700;

/** Logs in as a user whose ACLs and password keep changing, and sends a few Kafka requests. */
export class RestrictedClient extends SecureClient {
  #session = newSession;
  #fetchOffset: Offset = 0;

  protected override async next(): Promise<void> {
    const { chance } = this.client;
    await this.pause(150);
    if (this.isStopped) return;
    const topic = chance.isHit(0.3) ? idleTopic : dataTopic;
    const user = chance.isHit(0.1) ? firstUser : chance.pick(restrictedUsers);
    const connection = await this.connect(topic, user, chance.isHit(0.85) ? "usual" : "other");
    if (connection === null) return;
    this.#session = newSession;
    if (topic === idleTopic) await this.#park(connection);
    else await this.#useData(connection);
    connection.close();
  }

  async #useData(connection: ScramConnection): Promise<void> {
    const { chance } = this.client;
    for (let left = chance.between(3, 10); left > 0 && connection.isOpen; left--) {
      const request = chance.pick([
        () => this.#produce(connection),
        () => this.#fetch(connection, dataTopic),
        () => this.#fetch(connection, dataTopic),
        () => this.#listOffsets(connection),
        () => this.#commitOffset(connection),
      ]);
      await request();
      await this.pause(200);
      if (this.isStopped) return;
    }
  }

  async #park(connection: ScramConnection): Promise<void> {
    const { watch, address } = connection;
    watch.parkedFetches.set(address, onTopic(connection, "read", idleTopic));
    await this.#fetch(connection, idleTopic);
    await this.#fetch(connection, idleTopic);
    watch.parkedFetches.delete(address);
  }

  async #produce(connection: ScramConnection): Promise<void> {
    const since = connection.watch.mark();
    const wallMs = this.client.process.wallMs();
    const { error } = await this.records.produce(connection, { acks: -1, wallMs });
    this.#check(connection, { since, error }, [onTopic(connection, "write", dataTopic)]);
  }

  async #fetch(connection: ScramConnection, topic: string): Promise<void> {
    const { watch } = connection;
    const since = watch.mark();
    const isParked = topic === idleTopic;
    const fetchOffset = isParked ? 0 : this.#fetchOffset;
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000 }];
    const response = await connection.request(apis.fetch, 12, {
      ...this.#session,
      maxWaitMs: isParked ? parkedMs : 200,
      minBytes: 1,
      topics: [{ topic, topicId: "", partitions }],
    });
    const { sessionId = 0 } = response ?? {};
    const sessionEpoch = this.#session.sessionEpoch + 1;
    this.#session = sessionId === 0 ? newSession : { sessionId, sessionEpoch };
    const result = response?.responses[0]?.partitions[0];
    if (result === undefined) return;
    const access = onTopic(connection, "read", topic);
    this.#check(connection, { since, error: errorName(result.errorCode) }, [access]);
    if (isParked || result.records === null) return;
    const nextOffset = this.records.checkDelivered(result.records, { watch, since, access });
    this.#fetchOffset = nextOffset ?? this.#fetchOffset;
  }

  /** Also moves the fetch offset to the end, in case retention has passed it. */
  async #listOffsets(connection: ScramConnection): Promise<void> {
    const since = connection.watch.mark();
    const topics = [{ name: dataTopic, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
    const response = await connection.request(apis.listOffsets, 7, { replicaId: -1, topics });
    const result = response?.topics[0]?.partitions[0];
    if (result === undefined) return;
    const error = errorName(result.errorCode);
    this.#check(connection, { since, error }, [onTopic(connection, "describe", dataTopic)]);
    if (error === "NONE") this.#fetchOffset = result.offset;
  }

  /** The commit can only succeed if this broker happens to be the coordinator. */
  async #commitOffset(connection: ScramConnection): Promise<void> {
    const since = connection.watch.mark();
    const partitions = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: null }];
    const response = await connection.request(apis.offsetCommit, 8, {
      groupId: guardedGroup,
      memberId: "",
      topics: [{ name: dataTopic, topicId: "", partitions }],
    });
    const result = response?.topics[0]?.partitions[0];
    if (result === undefined) return;
    const readsTopic = onTopic(connection, "read", dataTopic);
    const readsGroup: Access = { ...readsTopic, resourceType: "group", resourceName: guardedGroup };
    this.#check(connection, { since, error: errorName(result.errorCode) }, [
      readsGroup,
      readsTopic,
    ]);
  }

  /** Checks a success or a denial. Other errors say nothing about the permissions. */
  #check(
    { watch }: ScramConnection,
    { since, error }: { readonly since: Mark; readonly error: ErrorName | null },
    needed: readonly Access[],
  ): void {
    for (const access of needed) {
      const isDenied = error === `${access.resourceType.toUpperCase()}_AUTHORIZATION_FAILED`;
      if (error === "NONE") watch.checkServed(since, access);
      else if (isDenied) watch.checkDenied(since, access);
      else continue;
      this.cluster.counts.add(`${access.resourceType} accesses ${isDenied ? "denied" : "allowed"}`);
    }
  }
}

function onTopic({ user }: ScramConnection, operation: Access["operation"], topic: string): Access {
  return { principal: `User:${user}`, operation, resourceType: "topic", resourceName: topic };
}
