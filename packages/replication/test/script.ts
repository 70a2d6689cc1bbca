import { assert, isFailure, type NodeId } from "@sordini/base";
import * as replication from "../src/index.ts";
import type { IsrRequest, SimulatedNode, Stream } from "./simulated-partition.ts";
import { SimulatedPartition } from "./simulated-partition.ts";

// The interpreter for testdata/*.txt. A script starts with a description in prose. Each following
// block consists of commands, a line `----`, and the output of those commands.

/** Runs a script and returns its text with the actual outputs. */
export function runScript(text: string): string {
  const [description, ...blocks] = text.trimEnd().split(/\n\n+/);
  const run = new ScriptRun();
  const rendered = blocks.map((block) => {
    const [commands] = `\n${block}`.split(/\n----/);
    const lines = (commands as string).split("\n").filter((line) => line !== "");
    const outputs = lines.flatMap((line) => run.execute(line));
    return [...lines, "----", ...(outputs.length === 0 ? ["ok"] : outputs)].join("\n");
  });
  return `${[description, ...rendered].join("\n\n")}\n`;
}

type Handler = (args: readonly string[], unseen: readonly NodeId[]) => void;

class ScriptRun {
  #partition = new SimulatedPartition({ nodes: [1, 2, 3], minInSyncReplicas: 1 });
  #delayed: IsrRequest[] = [];
  #kept: Pick<Stream, "up" | "down"> = { up: [], down: [] };

  execute(line: string): string[] {
    const [words, unseen] = line.split(" unseen ");
    const [name, ...args] = (words as string).split(" ");
    const handler = this.#handlers[name as string];
    assert(handler !== undefined, `unknown command: ${line}`);
    handler(args, nodeIds(unseen));
    return this.#partition.takeEvents();
  }

  readonly #handlers: Record<string, Handler | undefined> = {
    /** `cluster 1,2,3 min 2` creates a new partition with this `min.insync.replicas`. */
    cluster: ([nodes, , min]) => {
      const settings = { nodes: nodeIds(nodes), minInSyncReplicas: Number(min ?? 1) };
      this.#partition = new SimulatedPartition(settings);
    },

    // Controller commands. The suffix `unseen 1,2` hides a change from those nodes until `learn`.
    elect: ([leader, , isr], unseen) => {
      this.#partition.elect(leader === "none" ? null : Number(leader), nodeIds(isr));
      this.#spread(unseen);
    },
    learn: ([id]) => {
      this.#partition.learn(Number(id));
      this.#partition.learnBrokers(Number(id));
    },
    fence: ([id], unseen) => this.#changeBroker(Number(id), { fenced: true }, unseen),
    unfence: ([id], unseen) => this.#changeBroker(Number(id), { fenced: false }, unseen),
    stopping: ([id], unseen) => this.#changeBroker(Number(id), { shuttingDown: true }, unseen),
    /** `decide` makes the controller handle the oldest proposal and respond. */
    decide: (_, unseen) => this.#decide(this.#takeRequest(), { unseen, response: "sent" }),
    "lose-response": (_, unseen) => this.#decide(this.#takeRequest(), { unseen, response: "lost" }),
    /** `lose-request` times the proposal out. `late` delivers it afterwards. */
    "lose-request": () => {
      const request = this.#takeRequest();
      this.#delayed.push(request);
      this.#partition.proposalEnded(request, "lost");
    },
    late: (_, unseen) => {
      const request = this.#delayed.shift();
      assert(request !== undefined, "no request is late");
      this.#decide(request, { unseen, response: "late" });
    },

    // The leader and its clients.
    /** `produce 1 10 [acks=1]` sends 10 records to node 1. The default is acks=all. */
    produce: ([id, count, acks]) => {
      const request = { count: Number(count), acks: acks === "acks=1" ? 1 : -1 } as const;
      this.#partition.produce(Number(id), request);
    },
    /** `durable 1 [5]` syncs node 1's log, optionally only up to offset 5. */
    durable: ([id, end]) =>
      this.#partition.makeDurable(Number(id), end === undefined ? undefined : Number(end)),
    "wait-timeout": ([id]) => {
      const node = this.#partition.node(Number(id));
      const { error } = replication.waitTimedOut(this.#partition.leader(node.id));
      this.#partition.failWaiting(node, error);
    },
    "list-offsets": ([id]) => {
      const latest = replication.clientHighWatermark(this.#partition.leader(Number(id)));
      this.#partition.record(`latest offset: ${latest ?? "OFFSET_NOT_AVAILABLE"}`);
    },
    /** `request 1 epoch 4` sends a client request with that leader epoch. */
    request: ([id, , epoch]) => {
      const leader = replication.leaderFor(this.#partition.node(Number(id)).replica, Number(epoch));
      this.#partition.record(isFailure(leader) ? leader.error : "served");
    },
    min: ([id, minInSyncReplicas]) => {
      const leader = this.#partition.leader(Number(id));
      const config = { ...leader.config, minInSyncReplicas: Number(minInSyncReplicas) };
      const { highWatermarkMoved } = replication.reconfigureLeader(leader, config);
      if (highWatermarkMoved)
        this.#partition.record(`${id} high watermark ${leader.highWatermark}`);
    },
    /** `trim 1 5` raises node 1's log start offset to 5. */
    trim: ([id, offset]) => {
      const { log, replica } = this.#partition.node(Number(id));
      log.raiseLogStart(Number(offset));
      if (replica.role === "leader") replication.logStartRaised(replica, Number(offset));
      else this.#partition.report(Number(id));
    },
    tick: ([time]) => {
      this.#partition.now += Number((time as string).replace(/s$/, "")) * 1000;
      for (const { id } of this.#partition.nodes.values()) this.#partition.checkIsr(id);
    },

    // Followers and their streams.
    /** `attach 2` opens a stream, then attaches and truncates until it is accepted or refused. */
    attach: ([id]) => this.#attach(Number(id)),
    "send-attach": ([id]) => this.#partition.sendAttach(Number(id)),
    /** `up 2` delivers node 2's pending messages to the leader. `down 2` does the reverse. */
    up: ([id]) => this.#deliverUp(Number(id)),
    down: ([id]) => this.#deliverDown(Number(id)),
    /** `push 2 [5]` pushes at most 5 records to node 2. `send` leaves the push in flight. */
    send: ([id, count]) => this.#partition.push(Number(id), optionalCount(count)),
    push: ([id, count]) => {
      this.#partition.push(Number(id), optionalCount(count));
      this.#deliverDown(Number(id));
    },
    /** `replicate 2` pushes to node 2, syncs its log, and delivers its position. */
    replicate: ([id]) => {
      this.#partition.push(Number(id));
      this.#deliverDown(Number(id));
      this.#partition.makeDurable(Number(id));
      this.#deliverUp(Number(id));
    },
    /** `keep 2` saves the messages in flight to and from node 2. `replay 2` delivers them late. */
    keep: ([id]) => {
      const { up, down } = this.#partition.node(Number(id)).stream;
      this.#kept = { up: [...up], down: [...down] };
    },
    replay: ([id]) => {
      for (const message of this.#kept.up) this.#partition.deliverToLeader(Number(id), message);
      for (const message of this.#kept.down) this.#partition.deliverToFollower(Number(id), message);
    },
    /** `drop 2` silently loses the messages in flight to node 2. */
    drop: ([id]) => {
      this.#partition.node(Number(id)).stream.down.length = 0;
    },
    disconnect: ([id]) => this.#partition.breakStream(Number(id)),
    /** `non-replica 9 1` makes node 9, which is not a replica, attach to node 1. */
    "non-replica": ([id, to]) => this.#attachNonReplica(Number(id), Number(to)),
    crash: ([id]) => this.#partition.crash(Number(id)),
    restart: ([id]) => this.#partition.restart(Number(id)),
    wipe: ([id]) => this.#partition.node(Number(id)).log.truncateFullyAndStartAt(0),
    /** `outdated 2 1` makes the restarted node 2 replay only the first metadata record. */
    outdated: ([id, count]) => {
      const node = this.#partition.node(Number(id));
      const hidden = this.#partition.assignments.splice(Number(count));
      node.seenCount = 0;
      this.#partition.learn(node.id);
      this.#partition.assignments.push(...hidden);
    },

    status: ([ids]) => {
      const wanted = ids === undefined ? [...this.#partition.nodes.keys()] : nodeIds(ids);
      for (const id of wanted) this.#partition.record(describeNode(this.#partition.node(id)));
    },
  };

  #spread(unseen: readonly NodeId[]): void {
    for (const node of this.#partition.nodes.values()) {
      if (!node.isUp || unseen.includes(node.id)) continue;
      this.#partition.learn(node.id);
    }
  }

  #changeBroker(
    id: NodeId,
    status: Partial<replication.BrokerStatus>,
    unseen: readonly NodeId[],
  ): void {
    this.#partition.setBroker(id, status);
    for (const node of this.#partition.nodes.values()) {
      if (node.isUp && !unseen.includes(node.id)) this.#partition.learnBrokers(node.id);
    }
  }

  #takeRequest(): IsrRequest {
    const request = this.#partition.requests.shift();
    assert(request !== undefined, "no proposal is in flight");
    return request;
  }

  #decide(
    request: IsrRequest,
    how: { readonly unseen: readonly NodeId[]; readonly response: "sent" | "lost" | "late" },
  ): void {
    const partition = this.#partition;
    const decision = partition.decide(request);
    const { isr, partitionEpoch } = partition.assignment as replication.PartitionAssignment;
    if (decision !== "committed") {
      partition.record(`controller refuses: ${decision}`);
      if (how.response === "sent") partition.proposalEnded(request, decision);
    } else {
      partition.record(
        `controller commits isr ${isr.join(",")}, partition epoch ${partitionEpoch}`,
      );
    }
    if (how.response === "lost") partition.proposalEnded(request, "lost");
    if (decision === "committed") this.#spread(how.unseen);
  }

  #attach(id: NodeId): void {
    for (let round = 0; round < 10; round++) {
      this.#partition.sendAttach(id);
      const { log } = this.#partition.node(id);
      const before = { epochs: log.epochs, logEnd: log.logEnd };
      this.#deliverUp(id);
      this.#deliverDown(id);
      if (log.epochs === before.epochs && log.logEnd === before.logEnd) return;
    }
    assert(false, `the truncation of node ${id} does not terminate`);
  }

  #deliverUp(id: NodeId): void {
    const { up } = this.#partition.node(id).stream;
    for (const message of up.splice(0)) this.#partition.deliverToLeader(id, message);
  }

  #deliverDown(id: NodeId): void {
    const { down } = this.#partition.node(id).stream;
    for (const message of down.splice(0)) this.#partition.deliverToFollower(id, message);
  }

  #attachNonReplica(id: NodeId, to: NodeId): void {
    const leader = this.#partition.leader(to);
    const { leaderEpoch } = leader;
    const ends = { logEnd: 0, durableEnd: 0, lastEpoch: -1 };
    const position = { leaderEpoch, brokerEpoch: 1, attachId: 1, ...ends };
    const event = { nodeId: id, position, logStart: 0, now: this.#partition.now };
    const { log } = this.#partition.node(to);
    const { result } = replication.attachFollower(leader, { ...event, log }).response;
    const output = replication.followerPosition(leader, event);
    const attach = result.kind === "refused" ? result.failure.error : "accepted";
    this.#partition.record(`attach: ${attach}`);
    this.#partition.record(`position: ${isFailure(output) ? output.error : "accepted"}`);
  }
}

function nodeIds(list: string | undefined): NodeId[] {
  return list === undefined ? [] : list.split(",").map(Number);
}

function optionalCount(count: string | undefined): number | undefined {
  return count === undefined ? undefined : Number(count);
}

function describeNode(node: SimulatedNode): string {
  const { id, replica, log } = node;
  const epochs = log.epochs.entries.map(({ epoch, start }) => `${epoch}@${start}`).join(" ");
  const ends = `log ${log.logStart}..${log.logEnd} durable ${log.durableEnd} [${epochs}]`;
  if (!node.isUp) return `${id} down: ${ends}`;
  const role = `${id} ${replica.role} epoch ${replica.leaderEpoch}`;
  const common = `${ends} hw ${replica.highWatermark}`;
  if (replica.role === "offline") return `${role}: ${common}`;
  if (replica.role === "follower") {
    return `${role} of ${replica.leader}, ${replica.phase}: ${common}`;
  }
  return [`${role}: ${common} isr ${replica.isr.join(",")}`, ...describeFollowers(replica)].join(
    "\n",
  );
}

function describeFollowers(leader: replication.Leader): string[] {
  return leader.followers.map((follower) => {
    const { nodeId, attached, durableEnd } = follower;
    const member = follower.inIsr ? "in isr" : follower.inMaximalIsr ? "maybe in isr" : "out";
    return `  ${nodeId} ${member}, ${attached ? "attached" : "detached"}, durable ${durableEnd}`;
  });
}
