import { setTimeout as sleep } from "node:timers/promises";
import {
  createTargets,
  enlargeTargets,
  type Filling,
  type RequestList,
  requestLists,
} from "@sordini/sim/authorization";
import { apis, requestEntriesMax, namesPerLongString, namesPerRequestMax } from "@sordini/wire";
import { LongestStall, stallProbeLauncher } from "../../measuring/probes.ts";
import { memoryMbOf } from "../../measuring/processes.ts";
import { type Figures, log } from "../../measuring/row.ts";
import { startSordini } from "../../systems/clusters.ts";
import { RawConnection } from "./connection.ts";

/** A broker is replaced once it has grown by this much. Until then, growth accumulates. */
const reusedMbMax = 150;
/** Some requests wait by design, as JoinGroup does. */
const responseMsMax = 10_000;

interface Case {
  readonly id: number;
  readonly list: RequestList;
  readonly filling: Filling;
  readonly access: "denied" | "allowed";
}

type Broker = Awaited<ReturnType<typeof startBroker>>;

/**
 * Sends each list of each request to a new broker at its greatest length, as a super user and as a
 * user without permissions. It prints each case, and returns the worst figures. A scale below 1
 * leaves out lists.
 */
export async function measureLargestRequests(scale: number): Promise<Figures> {
  const worst = { denied: 0, allowed: 0, growthMb: 0 };
  const lists = requestLists.filter((_, index) => index % Math.ceil(1 / scale) === 0);
  let broker = await startBroker();
  let id = 0;
  try {
    for (const list of lists) {
      for (const [kind, filling] of Object.entries(fillingsOf(list))) {
        for (const access of ["denied", "allowed"] as const) {
          const cost = await measure({ id: id++, list, filling, access }, broker);
          log(`${list.name}, ${kind}, ${access}: ${JSON.stringify(cost)}`);
          worst[access] = Math.max(worst[access], cost.stallMs);
          worst.growthMb = Math.max(worst.growthMb, cost.growthMb);
          if (cost.growthMb < reusedMbMax) continue;
          await broker.close();
          broker = await startBroker();
        }
      }
    }
  } finally {
    await broker.close();
  }
  return worst;
}

function fillingsOf({ name, path }: RequestList): Readonly<Record<string, Filling>> {
  if (name.startsWith("Call")) {
    const distinct = { nameLength: 0 };
    return { repeats: { length: 1_000 }, entries: { length: 9_900, distinct } };
  }
  const hasNames = path.length === 1;
  // Each topic of an inner list also has one partition.
  const innerLength = requestEntriesMax / (path.at(-1) === "topics" ? 2 : 1);
  const length = (hasNames ? namesPerRequestMax : innerLength) - 10;
  const repeats = { length };
  if (!hasNames) return { repeats, entries: { length, distinct: { nameLength: 0 } } };
  return {
    repeats,
    names: { length, distinct: { nameLength: 240 } },
    "long names": {
      length: Math.floor(length / (namesPerLongString + 1)),
      distinct: { nameLength: 16_400 },
    },
  };
}

async function startBroker() {
  const stalls = new LongestStall();
  const started = await startSordini({
    brokers: 1,
    secure: true,
    settings: {
      "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
      "group.initial.rebalance.delay.ms": "0",
      "offsets.topic.num.partitions": "1",
      "transaction.state.log.num.partitions": "1",
    },
    launcher: stallProbeLauncher,
    onLogLine: (_, line) => stalls.onLine(line),
  });
  const { local: cluster, nodes } = started;
  const { security } = cluster;
  const users = { allowed: security.admin, denied: await security.createUser("denied") };
  using admin = await RawConnection.open(cluster, users.allowed);
  for (const keyType of [0, 1])
    await admin.exchange(apis.findCoordinator, 3, { key: "a", keyType });
  const targets = await createTargets(admin.exchange, { prefix: "a", timestampMs: Date.now() });
  await enlargeTargets(admin.exchange, targets);
  const peakMb = (): number => memoryMbOf(nodes[0].pid(), "VmHWM");
  const close = () => started[Symbol.asyncDispose]();
  return { cluster, users, targets, stalls, peakMb, idleMb: peakMb(), close };
}

async function measure({ id, list, filling, access }: Case, broker: Broker) {
  const { cluster, users, stalls, peakMb, idleMb } = broker;
  using admin = await RawConnection.open(cluster, users.allowed);
  const fresh = { prefix: `b${id}`, timestampMs: Date.now() };
  const isWrite = list.isWrite && access === "allowed";
  const targets = isWrite ? await createTargets(admin.exchange, fresh) : broker.targets;
  using connection = await RawConnection.open(cluster, users[access]);
  stalls.take();
  await Promise.race([
    list.send(connection.exchange, list.request(targets, filling), targets),
    sleep(responseMsMax, null, { ref: false }),
  ]);
  await admin.exchange(apis.apiVersions, 0, {});
  await sleep(20); // The probe reports a stall at its next tick.
  return {
    stallMs: Math.round(stalls.take()),
    growthMb: Math.round(peakMb() - idleMb),
    responseMb: Math.round(connection.responseBytes / 1e6),
  };
}
