import { isFailure } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import { clusterResource, type ReassignmentResult } from "@sordini/metadata";
import type { Handlers, moveService } from "@sordini/rpc";
import { brokerModes } from "@sordini/model";
import { invalidRequest, orThrow, requireMetadata } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { type ContextOf, contextsOn } from "./request-context.ts";

type MoveHandlers = Handlers<typeof moveService>;

/** Implements MoveService on one listener of a broker. */
export function moveHandlers(broker: BrokerApi, listener: string): MoveHandlers {
  const contextOf = contextsOn(listener);
  return { ...changingHandlers(broker, contextOf), ...readingHandlers(broker, contextOf) };
}

function changingHandlers(broker: BrokerApi, contextOf: ContextOf) {
  return {
    async alterMoves(request, origin) {
      const command = {
        kind: "alterReassignments",
        partitions: request.partitions.map(({ topic, partition, replicas, cancel }) => {
          return { topic, partition, replicas: cancel ? null : replicas };
        }),
        allowReplicationFactorChange: request.allowReplicationFactorChange,
        validateOnly: request.validateOnly,
      } as const;
      const reply = await broker.alterReassignments(command, contextOf(origin, request.timeoutMs));
      return { partitions: orThrow(reply).results.map(toChange) };
    },
    async alterReplicationFactor({ topic, replicationFactor, validateOnly, timeoutMs }, origin) {
      const reply = await broker.alterReplicationFactor(
        { kind: "alterReplicationFactor", topic, replicationFactor, validateOnly },
        contextOf(origin, timeoutMs),
      );
      return { partitions: orThrow(reply).results.map(toChange) };
    },
    async setBalancing({ enabled, timeoutMs }, origin) {
      const command = { kind: "setBalancing", enabled } as const;
      return orThrow(await broker.setBalancing(command, contextOf(origin, timeoutMs)));
    },
    async setBrokerMode({ brokerId, mode: given, validateOnly, timeoutMs }, origin) {
      const context = contextOf(origin, timeoutMs);
      const mode = brokerModes.find((each) => each === given);
      if (mode === undefined) {
        // As in other requests, a missing permission takes precedence over invalid input.
        orThrow(broker.checkPermission(context.caller, "alter", clusterResource) ?? {});
        throw invalidRequest(`A broker's mode must be one of ${brokerModes.join(", ")}`);
      }
      const command = { kind: "setBrokerMode", brokerId, mode, validateOnly } as const;
      const reply = orThrow(await broker.setBrokerMode(command, context));
      return { leadersMoved: reply.leadersMoved, leadersLeft: reply.leadershipsLeft };
    },
  } satisfies Partial<MoveHandlers>;
}

function readingHandlers(broker: BrokerApi, contextOf: ContextOf) {
  return {
    async listMoves(_, origin) {
      requireMetadata(broker);
      const moves = orThrow(await broker.listReassignments(null, contextOf(origin)));
      return {
        moves: moves.map((move) => ({
          topic: move.topic,
          partition: move.partition,
          leaderId: move.leader,
          from: [...move.original],
          to: [...move.target],
          adding: [...move.adding],
          removing: [...move.removing],
          isr: [...move.isr],
        })),
        isBalancing: broker.metadata.isBalancing,
      };
    },
    async describeMoves(_, origin) {
      requireMetadata(broker);
      const { moves } = orThrow(await broker.describeMoves({}, contextOf(origin)));
      return { moves: moves.map((move) => ({ ...move, replicas: [...move.replicas] })) };
    },
    async planBalance({ drain }, origin) {
      const plan = orThrow(await broker.planBalance({ drain }, contextOf(origin)));
      return {
        ...plan,
        moves: plan.moves.map((move) => ({ ...move, from: [...move.from], to: [...move.to] })),
        obstacles: [...plan.obstacles],
        brokers: [...plan.brokers],
      };
    },
  } satisfies Partial<MoveHandlers>;
}

function toChange(result: ReassignmentResult) {
  const { topic, partition } = result;
  if (isFailure(result)) return { topic, partition, ...outcome(result) };
  return { topic, partition, from: [...result.before], to: [...result.after] };
}
