import { type Failure, failure, isFailure } from "@sordini/base";
import {
  type BrokerApi,
  type Call,
  excludeInternalTopics,
  memberGraceMs,
  type MemberSession,
} from "@sordini/broker";
import type { groupService, ReceivedRequestOf, ResponseOf, ServerStream } from "@sordini/rpc";
import { sessionAnswersUnsentMax } from "../limits.ts";
import { refuseWith } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";

type SessionStream = ServerStream<typeof groupService.session>;
type Request = ReceivedRequestOf<typeof groupService.session>;
type Response = ResponseOf<typeof groupService.session>;
type Said<Field extends keyof Request> = NonNullable<Request[Field]>;

interface Member {
  readonly identity: {
    readonly groupId: string;
    readonly memberId: string;
    readonly instanceId: string | null;
  };
  readonly session: MemberSession;
}

/** One member's stream. One request at a time keeps their order, and bounds what it may hold. */
export class GroupSession {
  readonly #broker: Pick<BrokerApi, "groups" | "metadata">;
  readonly #stream: SessionStream;
  readonly #call: Call;
  /** Null until its hello is answered. */
  #member: Member | null = null;
  #isAnswering = false;
  /** The member knows that it is to send a heartbeat: more news would tell it nothing. */
  #owesHeartbeat = true;
  #answersUnsent = 0;
  #isOpen = true;

  constructor(broker: Pick<BrokerApi, "groups" | "metadata">, stream: SessionStream, call: Call) {
    this.#broker = broker;
    this.#stream = stream;
    this.#call = call;
    stream.on("data", (request) => void this.#onRequest(request));
    stream.on("end", () => {
      this.#close();
      stream.end();
    });
    stream.on("error", () => this.#close());
    stream.on("cancelled", () => this.#close());
  }

  async #onRequest(request: Request): Promise<void> {
    if (!this.#isOpen) return;
    if (this.#isAnswering || this.#answersUnsent >= sessionAnswersUnsentMax) {
      return this.#refuse(tooEarly);
    }
    this.#isAnswering = true;
    const answer = await this.#answer(request);
    this.#isAnswering = false;
    if (isFailure<Response>(answer)) this.#refuse(answer);
    else this.#write(answer);
  }

  /** A Failure ends the stream. */
  #answer({ hello, heartbeat, commit }: Request): Promise<Response | Failure> | Failure {
    const member = this.#member;
    if (member === null) return hello === null ? outOfPlace : this.#welcome(hello);
    if (heartbeat !== null) return this.#heartbeat(member, heartbeat);
    return commit === null ? outOfPlace : this.#commit(member, commit);
  }

  async #welcome(hello: Said<"hello">): Promise<Response | Failure> {
    const { groups, metadata } = this.#broker;
    const session = await groups.openSession(hello, {
      onNews: () => {
        if (!this.#owesHeartbeat) this.#write({ hasNews: true });
        this.#owesHeartbeat = true;
      },
      onEnded: (why) => this.#refuse(why),
    });
    if (isFailure<MemberSession>(session)) return session;
    if (!this.#isOpen) session.close();
    const { memberId } = session;
    const identity = { groupId: hello.groupId, memberId, instanceId: hello.instanceId || null };
    this.#member = { identity, session };
    const sessionTimeoutMs = metadata.consumerSessionTimeoutMs(hello.groupId);
    return { welcome: { memberId, sessionTimeoutMs, graceMs: memberGraceMs } };
  }

  async #heartbeat({ identity, session }: Member, said: Said<"heartbeat">): Promise<Response> {
    this.#owesHeartbeat = false;
    const command = {
      kind: "consumerHeartbeat",
      ...identity,
      memberEpoch: said.memberEpoch,
      rackId: null,
      rebalanceTimeoutMs: Math.max(1, said.rebalanceTimeoutMs),
      subscribedTopicNames: said.topics,
      subscribedTopicRegex: excludeInternalTopics(said.topicPattern),
      serverAssignor: said.assignor || null,
      owned: said.owned,
    } as const;
    const reply = await this.#broker.groups.submit(command, this.#call).reply;
    if (isFailure(reply)) return outcome(reply);
    const topics = (reply.assignment ?? []).flatMap(({ topicId, partitions }) => {
      const topic = this.#broker.metadata.topicName(topicId);
      return topic === undefined ? [] : [{ topicId, topic, partitions: [...partitions] }];
    });
    const { memberEpoch, heartbeatIntervalMs } = reply;
    const isSettled = session.isSettled() && !this.#owesHeartbeat;
    return { assignment: { memberEpoch, heartbeatIntervalMs, topics, isSettled } };
  }

  async #commit({ identity }: Member, said: Said<"commit">): Promise<Response | Failure> {
    if (!said.offsets.every(({ offset }) => Number.isSafeInteger(offset))) return noOffset;
    const offsets = said.offsets.flatMap(
      ({ topicId, partition, offset, metadata, leaderEpoch }) => {
        const topic = this.#broker.metadata.topicName(topicId);
        return topic === undefined
          ? []
          : [{ topic, topicId, partition, offset, metadata, leaderEpoch }];
      },
    );
    const command = {
      kind: "commitOffsets",
      ...identity,
      generation: said.memberEpoch,
      retentionMs: -1,
      offsets,
    } as const;
    const reply = await this.#broker.groups.submit(command, this.#call).reply;
    if (isFailure(reply)) return outcome(reply);
    // Of a topic that was deleted there is nothing to remember.
    const failures = reply.offsets.flatMap((each) => each.failure ?? []);
    return outcome(failures.find(({ error }) => error !== "UNKNOWN_TOPIC_ID") ?? reply);
  }

  #write(response: Response): void {
    if (!this.#isOpen) return;
    this.#answersUnsent += 1;
    this.#stream.write(response, () => {
      this.#answersUnsent -= 1;
    });
  }

  #refuse(why: Failure): void {
    if (!this.#isOpen) return;
    this.#close();
    refuseWith(this.#stream, why);
  }

  #close(): void {
    this.#isOpen = false;
    this.#member?.session.close();
  }
}

const tooEarly = failure("INVALID_REQUEST", "a member reads each answer before it asks again");
const outOfPlace = failure(
  "INVALID_REQUEST",
  "a session is one hello, then heartbeats and commits",
);
const noOffset = failure("INVALID_REQUEST", "an offset is a whole number below 2^53");
