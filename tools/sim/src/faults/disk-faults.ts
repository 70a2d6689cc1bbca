import { entryKey, stateKey } from "@sordini/controller";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { loseAllPower, losePower } from "./process-faults.ts";
import {
  badSector,
  liveRot,
  journalRot,
  scatteredRot,
  silentRot,
  slowJobAndRot,
  unrepairableRot,
} from "./bit-rot.ts";

/** Fails the next operation of one kind, and sometimes cuts the power soon afterwards (F12). */
const deviceError: Fault = {
  name: "disk error",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null) return null;
    const operation = chance.pick(["sync", "sync", "write", "truncate", "rename", "open"] as const);
    target.disk.failNext({ code: "EIO", operation });
    const losesPower = nemesis.cluster.shape.durability === "fsync" && chance.isHit(0.4);
    if (losesPower) {
      nemesis.later(chance.pick([3, 20, 100]), `n${target.nodeId} loses power`, () => {
        if (target.isRunning) losePower(nemesis, target, chance);
      });
    }
    return `n${target.nodeId}, ${operation}${losesPower ? ", then it loses power" : ""}`;
  },
};

/** Fails the journal just as it records that a cleaned segment replaces others (F12). */
const errorAtSwap: Fault = {
  name: "disk error at a swap",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null || nemesis.cluster.shape.cleanerBackoffMs === 0) return null;
    const operation = chance.pick(["sync", "sync", "write"] as const);
    const cleanedSegment = /\d\.\d+\.log$/;
    target.disk.failAfterSyncOf(cleanedSegment, { code: "EIO", operation, path: /\/journal-/ });
    return `n${target.nodeId}, ${operation}`;
  },
};

/** Fills the disk for a while (F11). */
const full: Fault = {
  name: "disk full",
  weight: 1,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null) return null;
    target.disk.isFull = true;
    nemesis.later(chance.pick([50, 500, 2_000]), `n${target.nodeId} has space`, () => {
      target.disk.isFull = false;
    });
    return `n${target.nodeId}`;
  },
};

/**
 * Fills one disk or all of them, for long enough that the brokers delete records from full disks.
 * Sometimes one loses power meanwhile (F11).
 */
const fullOfRecords: Fault = {
  name: "records fill disks",
  weight: 1,
  inject(nemesis, chance) {
    const first = pickRunning(nemesis, chance);
    if (first === null) return null;
    const targets = chance.isHit(0.4) ? nemesis.cluster.nodes() : [first];
    for (const { nodeId, disk } of targets) {
      disk.isFullOfRecords = true;
      nemesis.later(chance.pick([1_500, 3_500]), `n${nodeId} has space`, () => {
        disk.isFullOfRecords = false;
      });
    }
    if (nemesis.cluster.shape.durability === "fsync" && chance.isHit(0.4)) {
      nemesis.later(chance.between(1_000, 1_400), `n${first.nodeId} loses power`, () => {
        if (first.isRunning) losePower(nemesis, first, chance);
      });
    }
    return targets.map(({ nodeId }) => `n${nodeId}`).join(" ");
  },
};

/** Makes opens fail for a while, for lack of file descriptors or of permissions. */
function refusedOpens(name: string, code: "EMFILE" | "EACCES"): Fault {
  return {
    name,
    weight: 1,
    inject(nemesis, chance) {
      const target = pickRunning(nemesis, chance);
      if (target === null) return null;
      target.disk.openRefusal = code;
      nemesis.later(chance.pick([50, 500, 2_000]), `n${target.nodeId} opens files`, () => {
        target.disk.openRefusal = null;
      });
      return `n${target.nodeId}`;
    },
  };
}

/** Blocks the device for a while (F10). */
const stall: Fault = {
  name: "disk stall",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null) return null;
    const forMs = chance.pick([50, 300, 1_500]);
    target.disk.stall(forMs);
    return `n${target.nodeId} for ${forMs} ms`;
  },
};

/**
 * Restarts a machine with an empty disk and thus a new directory id (F16). The other nodes either
 * notice the crash, or still consider the old process alive when the new one starts (B33).
 */
const lost: Fault = {
  name: "lost disk",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null || !mayLoseAll(nemesis, target)) return null;
    if (chance.isHit(0.5)) nemesis.cluster.kill(target);
    else {
      target.losePower("silent");
      nemesis.cluster.ended(target);
    }
    spend(nemesis, target);
    target.disk.replace();
    maybeLoseAllPower(nemesis, chance);
    if (chance.isHit(0.4)) unregisterWhileDown(nemesis, target);
    nemesis.startLater(target, nemesis.pickDownMs(chance));
    return `n${target.nodeId}`;
  },
};

/** Corrupts, truncates or deletes log files while the process is down (F13, F15). */
const corruptFiles: Fault = {
  name: "corrupt files",
  weight: 3,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null || !nemesis.budget.allowsLogs(target)) return null;
    const paths = target.disk.files.paths().filter(isLogFile);
    if (paths.length === 0) return null;
    nemesis.cluster.kill(target);
    nemesis.budget.spendLogs(target);
    maybeLoseAllPower(nemesis, chance);
    const path = chance.pick(paths);
    if (/^\/logs\/(journal-|checkpoint)/.test(path)) target.disk.onJournalCorrupted();
    const how = chance.isHit(0.15) ? loseAll(target, paths) : corruptFile(target, path, chance);
    nemesis.startLater(target, nemesis.pickDownMs(chance));
    return `n${target.nodeId}, ${path} ${how}`;
  },
};

/** Corrupts transaction index files. They can be rebuilt, so every replica may lose them (I79). */
const corruptTransactionIndexes: Fault = {
  name: "corrupt transaction indexes",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    const paths = target?.disk.files.paths().filter((path) => path.endsWith(".txnindex")) ?? [];
    if (target === null || paths.length === 0) return null;
    nemesis.cluster.kill(target);
    const chosen = paths.filter(() => chance.isHit(0.7));
    for (const path of chosen) corruptFile(target, path, chance);
    nemesis.startLater(target, nemesis.pickDownMs(chance));
    return `n${target.nodeId}, ${chosen.length} files`;
  },
};

/** Makes the Raft store lose data, mostly silently, as LevelDB can when its files are corrupt. */
const storeDataLoss: Fault = {
  name: "store data loss",
  weight: 3,
  inject(nemesis, chance) {
    const target = pickRunning(nemesis, chance);
    if (target === null || !nemesis.budget.allowsRaft(target)) return null;
    nemesis.cluster.kill(target);
    nemesis.budget.spendRaft(target);
    const how = loseStoreData(target, chance);
    nemesis.startLater(target, nemesis.pickDownMs(chance));
    return `n${target.nodeId}: ${how}`;
  },
};

/**
 * Makes intact Raft stores fail to open, for example because of a lock or a full disk. It often
 * hits all controllers, as a faulty script would. No data may be missing once the cause is gone.
 */
const refusal: Fault = {
  name: "store refused",
  weight: 2,
  inject(nemesis, chance) {
    const running = nemesis.cluster.nodes().filter(({ roles }) => roles.controller);
    if (running.length === 0) return null;
    const targets = chance.isHit(0.6) ? running : [chance.pick(running)];
    const code = chance.pick(["LOCKED", "LOCKED", "ENOSPC", "EMFILE", "EACCES"] as const);
    for (const target of targets) {
      nemesis.cluster.kill(target);
      target.disk.storeRefusal = code;
      nemesis.startLater(target, nemesis.pickDownMs(chance));
      nemesis.later(chance.pick([50, 500, 2_000]), `n${target.nodeId}'s store opens`, () => {
        target.disk.storeRefusal = null;
      });
    }
    return `${targets.map(({ nodeId }) => `n${nodeId}`).join(" ")}: ${code}`;
  },
};

/** Disks often fail in a power failure, which then ends every process that was in sync. */
function maybeLoseAllPower(nemesis: Nemesis, chance: Chance): void {
  if (nemesis.cluster.shape.durability === "fsync" && chance.isHit(0.3))
    loseAllPower(nemesis, chance);
}

/** Unregisters a broker as soon as it is fenced, as an operator who replaces its disk may do. */
function unregisterWhileDown(nemesis: Nemesis, target: SimNode): void {
  const { cluster } = nemesis;
  const { nodeId: brokerId, incarnation } = target;
  nemesis.later(20, `n${brokerId} is unregistered`, () => {
    if (target.incarnation !== incarnation || !cluster.image.brokers.has(brokerId)) return;
    // Giving up the last copy of a partition is an operator's decision to lose records.
    if (cluster.shape.minInsync < 2 || !nemesis.budget.isOnlyFaultyDisk(target)) return;
    const { controller, process } = cluster.active ?? {};
    process?.run(() => void controller?.submit({ kind: "unregisterBroker", brokerId }));
    unregisterWhileDown(nemesis, target);
  });
}

function loseStoreData({ disk: { store } }: SimNode, chance: Chance): string {
  const from = chance.between(1, 30);
  switch (chance.between(1, 6)) {
    case 1:
      store.loseKeys({ from: entryKey(from), end: entryKey(from + chance.between(1, 20)) });
      return `entries from ${from} on are gone`;
    case 2:
      store.loseKey(entryKey(from));
      return `entry ${from} is gone`;
    case 3:
      store.loseKey(stateKey);
      return "the state is gone";
    case 4:
      store.loseContent();
      return "the store is empty";
    case 5:
      store.loseStore();
      return "the store is gone";
    default:
      store.failOpening("the manifest is missing");
      return "the store does not open";
  }
}

/** Corrupts a file in a way that is either harmless or must be detected at the next start. */
function corruptFile({ disk: { files } }: SimNode, path: string, chance: Chance): string {
  const bytes = files.bytesOf(path);
  // The faults "journal rot" and "journal tail lost" change journals.
  const mayChange = bytes.length > 0 && !path.includes("/journal-");
  if (mayChange && chance.isHit(0.3)) {
    files.plant(path, bytes.subarray(0, chance.between(0, bytes.length - 1)));
    return "was truncated";
  }
  if (mayChange && !path.endsWith(".log") && chance.isHit(0.7)) {
    const at = chance.between(0, bytes.length - 1);
    bytes[at] = (bytes[at] as number) ^ (1 << chance.between(0, 7));
    files.plant(path, bytes);
    return `has a wrong bit in byte ${at}`;
  }
  files.unlink(path);
  return "is gone";
}

/** Deletes everything except meta.properties, as an operator might. */
function loseAll({ disk: { files } }: SimNode, paths: readonly string[]): string {
  const names = paths.map((path) => path.split("/").slice(0, 3).join("/"));
  for (const name of new Set(names)) files.unlink(name);
  return "and all the rest are gone";
}

/** Excludes meta.properties, without which a node does not start until an operator intervenes. */
function isLogFile(path: string): boolean {
  return path.startsWith("/logs/") && !path.endsWith("meta.properties");
}

function mayLoseAll({ budget }: Nemesis, node: SimNode): boolean {
  const { controller, broker } = node.roles;
  return (!controller || budget.allowsRaft(node)) && (!broker || budget.allowsLogs(node));
}

function spend({ budget }: Nemesis, node: SimNode): void {
  if (node.roles.controller) budget.spendRaft(node);
  if (node.roles.broker) budget.spendLogs(node);
}

function pickRunning({ cluster }: Nemesis, chance: Chance): SimNode | null {
  const running = cluster.nodes();
  return running.length === 0 ? null : chance.pick(running);
}

export const diskFaults: readonly Fault[] = [
  deviceError,
  errorAtSwap,
  full,
  fullOfRecords,
  refusedOpens("no descriptors", "EMFILE"),
  refusedOpens("no permission", "EACCES"),
  stall,
  lost,
  corruptFiles,
  corruptTransactionIndexes,
  journalRot,
  silentRot,
  liveRot,
  badSector,
  scatteredRot,
  unrepairableRot,
  slowJobAndRot,
  storeDataLoss,
  refusal,
];
