import { isFailure, type NodeId, type Timers, unreachable } from "@sordini/base";
import {
  type Command,
  type CommandReply,
  encodeRecords,
  type Image,
  type MetadataRecord,
  type PlanContext,
  planInSteps,
  type Redirect,
  replay,
} from "@sordini/metadata";
import {
  type AppendOutcome,
  type Core,
  CommandPipeline,
  type Refused,
  type ReplicatedLog,
} from "@sordini/pipeline";
import type { Refusal } from "@sordini/raft";
import { commandBytesMax, commandsInFlightMax } from "../limits.ts";
import type { ProposeResult, ReadResult } from "../raft-node/pending-requests.ts";
import { toReply } from "./replies.ts";

/** The methods of the Raft node that the planner uses. */
export interface Proposer {
  propose(payload: Uint8Array, done: (result: ProposeResult) => void): void;
  readIndex(): Promise<ReadResult>;
}

export interface PlannerOptions {
  readonly nodeId: NodeId;
  readonly context: PlanContext;
  readonly proposer: Proposer;
  /** The image after the last committed batch. */
  readonly committed: () => Image;
  readonly timers: Pick<Timers, "soon">;
}

/** Plans the commands of one term, each on top of the previous ones, and commits them via Raft. */
export class Planner {
  readonly #nodeId: NodeId;
  readonly #pipeline: CommandPipeline<Image, Command, MetadataRecord, CommandReply>;

  constructor({ nodeId, context, proposer, committed, timers }: PlannerOptions) {
    this.#nodeId = nodeId;
    this.#pipeline = new CommandPipeline({
      core: metadataCore(context),
      log: metadataLog(proposer, committed),
      limits: {
        entryBytesMax: commandBytesMax,
        commandsInFlightMax,
        bytesInFlightMax: 2 * commandBytesMax,
      },
      timers,
    });
  }

  /** True if so much is uncommitted that commands from clients must be throttled. */
  get isFull(): boolean {
    return this.#pipeline.isFull;
  }

  /** Stops proposing, because the term has ended. */
  stop(): void {
    this.#pipeline.stop();
  }

  async submit(command: Command): Promise<CommandReply | Redirect> {
    return toReply(await this.#pipeline.submit(command), this.#nodeId);
  }
}

function metadataCore(context: PlanContext): Core<Image, Command, MetadataRecord, CommandReply> {
  return {
    *plan(image, command) {
      const planned = yield* planInSteps(image, command, context);
      if (isFailure(planned)) return planned;
      return { changes: planned.records, reply: planned.reply, state: planned.image };
    },
    replay,
    encode: encodeRecords,
  };
}

/** Adapts the Raft node to the ReplicatedLog interface. */
function metadataLog(proposer: Proposer, committed: () => Image): ReplicatedLog<Image> {
  return {
    committed,
    append: (entry, done) => proposer.propose(entry, (result) => done(toAppendEnd(result))),
    confirm: async () => {
      const read = await proposer.readIndex();
      return read.outcome === "ready" ? null : toRefused(read.refusal);
    },
  };
}

function toAppendEnd(result: ProposeResult): AppendOutcome {
  switch (result.outcome) {
    case "committed":
      return { outcome: "committed" };
    case "refused":
      return toRefused(result.refusal);
    case "unknown":
      return { outcome: "inDoubt", leaderId: result.leader?.nodeId ?? null };
    default:
      return unreachable(result);
  }
}

function toRefused({ reason, leader }: Refusal): Refused {
  const isBusy = reason === "busy";
  return {
    outcome: "refused",
    reason: isBusy ? "busy" : "notLeading",
    leaderId: leader?.nodeId ?? null,
  };
}
