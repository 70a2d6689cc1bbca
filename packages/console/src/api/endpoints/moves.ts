import { Readable } from "node:stream";
import type { Admin, BalancePlan, MoveProgress } from "@sordini/client";
import * as v from "valibot";
import { change, query, stream } from "../endpoint.ts";
import { EndpointError } from "../failures.ts";
import { wholeNumber } from "../inputs.ts";

/** Selects a drain by the id of its broker, or the balancing run if `drain` is null. */
const work = v.object({ drain: v.nullable(wholeNumber) });

type Work = v.InferOutput<typeof work>;

/** A topic name means all moves of that topic. */
const selection = v.union([v.string(), v.object({ topic: v.string(), partition: wholeNumber })]);

export type WorkProgress = Omit<MoveProgress, "moves"> & { readonly runningCount: number };

export const moveEndpoints = {
  "moves.list": query(v.object({}), async (_, { admin }) => {
    const hasBalancer = await admin.isSordini();
    // The requests below would wait for a controller until they time out.
    if (hasBalancer && (await admin.describeCluster()).controllerId === null) {
      const message = "The moves are unknown, because there is no active controller.";
      throw new EndpointError(message, { status: 502, code: "NOT_CONTROLLER" });
    }
    const [moves, { wasRunning }, { brokers }] = await Promise.all([
      admin.listMoves(),
      hasBalancer ? admin.stopBalancing({ validateOnly: true }) : { wasRunning: false },
      admin.describeCluster(),
    ]);
    return { moves, isBalancing: wasRunning, brokers };
  }),

  "moves.plan": query(work, (input, { admin }) => start(admin, input, { validateOnly: true })),

  "moves.start": change("none", work, async (input, { admin }) => {
    const { moves, omittedCount } = await start(admin, input, { validateOnly: false });
    return { moveCount: moves.length + omittedCount };
  }),

  "moves.stop": change("none", work, async ({ drain }, { admin }) => {
    if (drain === null) return admin.stopBalancing();
    await admin.cancelDrain(drain);
    return null;
  }),

  "moves.cancel": change(
    "topic",
    v.object({ partitions: v.array(selection) }),
    async (input, { admin }) => {
      const cancelled = await admin.cancelMoves(input.partitions);
      return { cancelledCount: cancelled.length };
    },
  ),

  /** Sends the progress of a drain or a balancing run, including planned moves, until it ends. */
  "moves.follow": stream(work, async function* ({ drain }, { admin, signal }) {
    const updates = new Readable({ objectMode: true, read() {} });
    const onProgress = ({ moves, ...progress }: MoveProgress) => {
      // A slow browser skips updates, so that they do not accumulate here.
      if (updates.readableLength > 0) return;
      updates.push({ ...progress, runningCount: moves.length } satisfies WorkProgress);
    };
    const options = { onProgress, signal };
    const wait =
      drain === null ? admin.waitForBalancing(options) : admin.waitForDrain(drain, options);
    wait.then(
      () => updates.push(null),
      (error: Error) => updates.destroy(error),
    );
    yield* updates as AsyncIterable<WorkProgress>;
  }),
};

function start(
  admin: Admin,
  { drain }: Work,
  options: { readonly validateOnly: boolean },
): Promise<BalancePlan> {
  return drain === null ? admin.startBalancing(options) : admin.drainBroker(drain, options);
}
