import { type Failure, failure, isFailure } from "@sordini/base";
import {
  type BrokerApi,
  excludeInternalTopics,
  memberGraceMs,
  type MemberSession,
  type RequestContext,
} from "@sordini/broker";
import type { groupService, ReceivedRequestOf, ResponseOf, ServerStream } from "@sordini/rpc";
import { responsesInFlightMax } from "../limits.ts";
import { commitOutcome, toNewOffsets } from "../translate/offset-commits.ts";
import { refuseWith } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";

type SessionStream = ServerStream<typeof groupService.session>;
type Request = ReceivedRequestOf<typeof groupService.session>;
type Response = ResponseOf<typeof groupService.session>;
type Payload<Field extends keyof Request> = NonNullable<Request[Field]>;

interface Member {
  readonly identity: {
    readonly groupId: string;
    readonly memberId: string;
    readonly instanceId: string | null;
  };
  readonly session: MemberSession;
}

/**
 * Serves the stream of one group member. It handles one request at a time, which keeps the
 * requests in order and bounds their memory.
 */
export class GroupSession {
  readonly #broker: BrokerApi;
  readonly #stream: SessionStream;
  readonly #context: RequestContext;
  /** Null until the hello has been accepted. */
  #member: Member | null = null;
  #isHandling = false;
  /**
   * True if the member already knows that it must send a heartbeat, so it is not notified again.
   */
  #owesHeartbeat = true;
  #unsentResponses = 0;
  #isOpen = true;

  constructor(broker: BrokerApi, stream: SessionStream, context: RequestContext) {
    this.#broker = broker;
    this.#stream = stream;
    this.#context = context;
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
    if (this.#isHandling || this.#unsentResponses >= responsesInFlightMax) {
      return this.#refuse(requestTooEarly);
    }
    this.#isHandling = true;
    const response = await this.#handle(request);
    this.#isHandling = false;
    if (isFailure<Response>(response)) this.#refuse(response);
    else this.#write(response);
  }

  /** Returns the response, or a Failure that ends the stream. */
  #handle({ hello, heartbeat, commit }: Request): Promise<Response | Failure> | Failure {
    const member = this.#member;
    if (member === null) return hello === null ? outOfOrder : this.#welcome(hello);
    if (heartbeat !== null) return this.#heartbeat(member, heartbeat);
    return commit === null ? outOfOrder : this.#commit(member, commit);
  }

  async #welcome(hello: Payload<"hello">): Promise<Response | Failure> {
    const events = {
      onUpdate: () => {
        if (!this.#owesHeartbeat) this.#write({ assignmentChanged: true });
        this.#owesHeartbeat = true;
      },
      onEnded: (reason: Failure) => this.#refuse(reason),
    };
    const member = { groupId: hello.groupId, memberId: hello.memberId, events };
    const session = await this.#broker.openMemberSession(member, this.#context);
    if (isFailure<MemberSession>(session)) return session;
    if (!this.#isOpen) session.close();
    const { memberId } = session;
    const identity = { groupId: hello.groupId, memberId, instanceId: hello.instanceId || null };
    this.#member = { identity, session };
    const sessionTimeoutMs = this.#broker.metadata.consumerSessionTimeoutMs(hello.groupId);
    return { welcome: { memberId, sessionTimeoutMs, graceMs: memberGraceMs } };
  }

  async #heartbeat(
    { identity, session }: Member,
    payload: Payload<"heartbeat">,
  ): Promise<Response> {
    this.#owesHeartbeat = false;
    const command = {
      kind: "consumerHeartbeat",
      ...identity,
      memberEpoch: payload.memberEpoch,
      rackId: null,
      rebalanceTimeoutMs: Math.max(1, payload.rebalanceTimeoutMs),
      subscribedTopicNames: payload.topics,
      subscribedTopicRegex: excludeInternalTopics(payload.topicPattern),
      serverAssignor: payload.assignor || null,
      owned: payload.owned,
      preferred: payload.preferred,
    } as const;
    const reply = await this.#broker.consumerHeartbeat(command, this.#context);
    if (isFailure(reply)) return outcome(reply);
    const topics = (reply.assignment ?? []).flatMap(({ topicId, partitions }) => {
      const topic = this.#broker.metadata.topicName(topicId);
      return topic === undefined ? [] : [{ topicId, topic, partitions: [...partitions] }];
    });
    const { memberEpoch, heartbeatIntervalMs } = reply;
    const isSettled = session.isSettled() && !this.#owesHeartbeat;
    return { assignment: { memberEpoch, heartbeatIntervalMs, topics, isSettled } };
  }

  async #commit({ identity }: Member, payload: Payload<"commit">): Promise<Response | Failure> {
    const offsets = toNewOffsets(this.#broker, payload.offsets);
    if (isFailure<typeof offsets>(offsets)) return offsets;
    const command = {
      kind: "commitOffsets",
      ...identity,
      generation: payload.memberEpoch,
      retentionMs: -1,
      offsets,
    } as const;
    return commitOutcome(await this.#broker.commitOffsets(command, this.#context));
  }

  #write(response: Response): void {
    if (!this.#isOpen) return;
    this.#unsentResponses += 1;
    this.#stream.write(response, () => {
      this.#unsentResponses -= 1;
    });
  }

  #refuse(reason: Failure): void {
    if (!this.#isOpen) return;
    this.#close();
    refuseWith(this.#stream, reason);
  }

  #close(): void {
    this.#isOpen = false;
    this.#member?.session.close();
  }
}

const requestTooEarly = failure(
  "INVALID_REQUEST",
  "A member must read each response before its next request",
);
const outOfOrder = failure(
  "INVALID_REQUEST",
  "A session must start with one hello, followed by heartbeats and commits",
);
