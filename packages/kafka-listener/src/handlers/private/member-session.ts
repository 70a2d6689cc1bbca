import { failure, isFailure } from "@sordini/base";
import { memberGraceMs, type MemberSession } from "@sordini/broker";
import { awaitMemberUpdate, openMemberSession } from "@sordini/wire";
import { memberPollMs } from "../../limits.ts";
import { outcomeOf } from "../../translate/outcome.ts";
import { handler } from "../handler.ts";

/** OpenMemberSession binds a group member to the connection, so that it leaves when that closes. */
export const openMemberSessionHandler = handler({
  api: openMemberSession,
  versions: [0, 0],
  operations: ["openMemberSession"],
  async handle({ groupId, memberId }, context) {
    const { broker, member } = context;
    if (member.isBound) return outcomeOf(alreadyBound);
    const session = await broker.openMemberSession({ groupId, memberId, events: member }, context);
    if (isFailure<MemberSession>(session)) return outcomeOf(session);
    member.bind(session);
    return {
      errorCode: 0,
      memberId: session.memberId,
      sessionTimeoutMs: broker.metadata.consumerSessionTimeoutMs(groupId),
      graceMs: memberGraceMs,
    };
  },
});

/** AwaitMemberUpdate is a long poll that yields to the next request of its connection. */
export const awaitMemberUpdateHandler = handler({
  api: awaitMemberUpdate,
  versions: [0, 0],
  operations: [],
  async handle(_, { member, pipelining, timers }) {
    if (!member.isBound) return outcomeOf(notBound);
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = timers.after(memberPollMs, resolve);
    member.onceChanged(resolve);
    pipelining.onceNextArrives(resolve);
    await promise;
    timer.cancel();
    if (member.ended !== null) return outcomeOf(member.ended);
    return { errorCode: 0, hasUpdate: member.hasUpdate };
  },
});

const alreadyBound = failure("INVALID_REQUEST", "A connection can have only one member session");
const notBound = failure("INVALID_REQUEST", "Send OpenMemberSession on this connection first");
