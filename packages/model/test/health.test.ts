import { describe, expect, test } from "vitest";
import {
  assessHealth,
  assessStop,
  type BrokerFacts,
  type BrokerReport,
  type ClusterFacts,
  type ControllerFacts,
  type PartitionGroup,
} from "../src/health/index.ts";

const nothing = { count: 0, examples: [] };
const disk = { path: "/data", state: "online", totalBytes: 100, usableBytes: 50 } as const;
const silent = { kind: "silent", reason: "timed out" } as const;

function broker(nodeId: number, more: Partial<BrokerFacts> = {}): BrokerFacts {
  return { nodeId, isFenced: false, mode: "active", ...reporting({}), ...more };
}

function reporting(report: Partial<BrokerReport>): Pick<BrokerFacts, "probe"> {
  const fine = {
    directories: [disk],
    corruptReplicas: nothing,
    offlineReplicas: nothing,
    hangingTransactions: nothing,
  };
  return { probe: { kind: "report", ...fine, ...report } };
}

function voter(nodeId: number, more: Partial<ControllerFacts> = {}): ControllerFacts {
  return { nodeId, logEndOffset: 10, lastContactMs: 0, lastCaughtUpMs: 0, ...more };
}

function withVoters(voters: ControllerFacts[], observers: ControllerFacts[] = []) {
  const quorum = { highWatermark: 10, voters, observers, configuredVoterCount: 3 };
  return { source: { kind: "current", quorum } } as const;
}

function withPartitions(more: Partial<PartitionGroup>): Pick<ClusterFacts, "partitions"> {
  const inSync = { hasLeader: true, replicas: [1, 2, 3], isr: [1, 2, 3], minIsr: 2 };
  return { partitions: [{ count: 1, examples: ["orders-0"], ...inSync, ...more }] };
}

function withBroker3(more: Partial<BrokerFacts>): Pick<ClusterFacts, "brokers"> {
  return { brokers: [broker(1), broker(2), broker(3, more)] };
}

const healthy: ClusterFacts = {
  ...withVoters([voter(1), voter(2), voter(3)]),
  ...withBroker3({}),
  ...withPartitions({}),
};
const deadVoter = withVoters([voter(1), voter(2), voter(3, { lastContactMs: 5_000 })]);
const slowVoter = withVoters([
  voter(1),
  voter(2),
  voter(3, { logEndOffset: 4, lastCaughtUpMs: 9_000 }),
]);
const oneLog = { count: 1, examples: ["orders-0"] };

describe("assessHealth", () => {
  const assess = (changed: Partial<ClusterFacts>) => assessHealth({ ...healthy, ...changed });

  test("finds nothing in a healthy cluster", () => {
    expect(assess({})).toEqual({ status: "healthy", findings: [], skipped: [] });
  });

  test("lists each expiring certificate once, earliest first, and lets nodes stop", () => {
    const ca = { subject: "CN=ca", isAuthority: true, expiresAt: "2030-02-01", hasExpired: false };
    const own = { subject: "CN=n", isAuthority: false, expiresAt: "2030-01-01", hasExpired: true };
    const facts = {
      ...healthy,
      ...withBroker3(reporting({ expiringCertificates: [ca, ca] })),
      controllerCertificates: [{ nodeId: 9, expiringCertificates: [own, ca] }],
    };
    const examples = [
      'the certificate "CN=n" expired at 2030-01-01 (node 9)',
      'the CA certificate "CN=ca" expires at 2030-02-01 (nodes 3, 9)',
    ];
    expect(assess(facts)).toMatchObject({
      status: "unhealthy",
      findings: [{ code: "certificates-expiring", examples }],
    });
    expect(assessStop(facts, [1])).toEqual([]);
  });

  const at = (host: string, port = 9092) => ({ endpoint: { host, port } });
  const standalone = reporting({ isStandalone: true });

  test.each<[string, string[], Partial<ClusterFacts>]>([
    ["schemas-misconfigured", [], { schemasTopic: { partitions: 1, policy: "delete" } }],
    ["schemas-misconfigured", [], { schemasTopic: { partitions: 2, policy: "compact" } }],
    [
      "brokers-share-address",
      ["3"],
      withBroker3({ ...at("alias"), ...reporting({ responderId: 1 }) }),
    ],
    ["controllers-standalone", ["3"], withBroker3(standalone)],
    ["controllers-standalone", ["2"], { controllerSettings: [{ nodeId: 2, isStandalone: true }] }],
    [
      "security-downgrade-allowed",
      ["3", "9"],
      {
        ...withBroker3(reporting({ allowsDowngrade: true })),
        controllerSettings: [3, 9].map((nodeId) => ({ nodeId, allowsDowngrade: true })),
      },
    ],
    [
      "brokers-share-address",
      ["1", "3"],
      { brokers: [broker(1, at("localhost")), broker(2, at("b")), broker(3, at("LOCALHOST"))] },
    ],
  ])("reports %s for %j, and lets nodes stop", (code, examples, facts) => {
    expect(assess(facts)).toMatchObject({ status: "unhealthy", findings: [{ code, examples }] });
    expect(assessStop({ ...healthy, ...facts }, [1])).toEqual([]);
  });

  test.each<[string, Partial<ClusterFacts>]>([
    [
      "a controller without risky settings",
      { controllerSettings: [{ nodeId: 2, isStandalone: false, allowsDowngrade: false }] },
    ],
    ["the only voter", { ...withVoters([voter(3)], [voter(2)]), ...withBroker3(standalone) }],
    ["different ports", { brokers: [broker(1, at("a", 1)), broker(2, at("a", 2)), broker(3)] }],
    [
      "brokers without the listener",
      { brokers: [broker(1, at("")), broker(2, at("")), broker(3)] },
    ],
  ])("raises no alarm for %s", (_, facts) => {
    expect(assessHealth({ ...healthy, ...facts }, { voters: 1 }).findings).toEqual([]);
  });

  test("a broker may take over the address of a fenced one", () => {
    const brokers = [broker(1, at("a")), broker(2, { ...at("a"), isFenced: true }), broker(3)];
    expect(assess({ brokers }).findings).toMatchObject([{ code: "brokers-fenced" }]);
  });

  test("does not ask to start a controller that is running with a new disk", () => {
    const voters = [voter(1), voter(2), voter(3, { lastContactMs: 5_000 })];
    expect(assess(withVoters(voters, [voter(3)])).findings).toMatchObject([
      { code: "voters-missing", message: "Controller 3 has a new disk and no vote." },
    ]);
  });

  test.each([
    [[1, 3], /should elect a leader within seconds/],
    [[3], /^Start broker 3, .*--unclean/],
  ])("advises on an election that waits for %j while broker 3 is down", (isr, advice) => {
    const { findings } = assess({
      ...withBroker3({ isFenced: true, probe: silent }),
      ...withPartitions({ hasLeader: false, isr }),
    });
    expect(findings[0]?.advice).toMatch(advice);
  });

  test.each([
    [2, /waits for a second one.* on brokers 2, 3\..*--unclean.* may lack acknowledged/],
    [1, /should elect a leader within seconds/],
  ])("advises on a lone eligible replica with min.insync.replicas=%i", (minIsr, advice) => {
    const down = { isFenced: true, probe: silent };
    const { findings } = assess({
      brokers: [broker(1), broker(2, down), broker(3, down)],
      ...withPartitions({ hasLeader: false, isr: [1, 3], minIsr }),
    });
    expect(findings[0]?.advice).toMatch(advice);
  });

  test("promises no election while it waits for an unregistered broker", () => {
    const { findings } = assess({
      brokers: [broker(1)],
      ...withPartitions({ hasLeader: false, isr: [1, 2, 3] }),
    });
    expect(findings[0]?.advice).toMatch(/^Start brokers 2, 3, .*--unclean/);
  });

  test("says what lets consumers read from a leader that is alone", () => {
    const { findings } = assess(withPartitions({ isr: [1], minIsr: 2 }));
    expect(findings[0]?.advice).toMatch(/consumers can wait too.*lower min.insync.*fewer copies/);
  });

  test.each([
    [[3], /waits for a second one.* on brokers 1, 2\./],
    [[1], /waits for a second one.* on brokers 2, 3\./],
    [[1, 3], /should elect a leader within seconds/],
  ])("counts an eligible replica that a move adds while brokers %j run", (running, advice) => {
    const down = { isFenced: true, probe: silent };
    const { findings } = assess({
      brokers: [1, 2, 3].map((id) => broker(id, running.includes(id) ? {} : down)),
      ...withPartitions({ hasLeader: false, replicas: [1, 2], isr: [1, 3], minIsr: 2 }),
    });
    expect(findings[0]?.advice).toMatch(advice);
  });

  test.each<[string, Partial<ClusterFacts>]>([
    [
      "cluster-unreachable",
      { source: { kind: "none", reason: "refused" }, brokers: [], partitions: [] },
    ],
    ["no-active-controller", { source: { kind: "stale", quorum: null } }],
    [
      "no-active-controller",
      { source: { kind: "public", reason: "denied", hasController: false } },
    ],
    ["voters-down", deadVoter],
    ["voters-diverged", withVoters([voter(1), voter(2), voter(3, { hasDiverged: true })])],
    ["voters-lagging", slowVoter],
    ["voters-missing", withVoters([voter(1), voter(2)], [voter(3)])],
    ["brokers-down", withBroker3({ isFenced: true, probe: silent })],
    ["brokers-unresponsive", withBroker3({ probe: silent })],
    ["brokers-fenced", withBroker3({ isFenced: true })],
    ["partitions-offline", withPartitions({ hasLeader: false, isr: [3] })],
    ["partitions-under-min-isr", withPartitions({ isr: [3] })],
    ["partitions-under-replicated", withPartitions({ isr: [1, 3] })],
    ["restore-unfinished", { restoring: { count: 1, examples: ["orders"] } }],
    ["replicas-share-hosts", { sharingHosts: { count: 1, examples: ["orders-0"] } }],
    ["replicas-on-unregistered-brokers", { brokers: [broker(1), broker(2)] }],
    [
      "disk-failed",
      withBroker3(
        reporting({ directories: [{ ...disk, state: "failed" }], offlineReplicas: oneLog }),
      ),
    ],
    [
      "disk-full",
      withBroker3(reporting({ directories: [{ ...disk, state: "full", usableBytes: 0 }] })),
    ],
    [
      "disk-full",
      withBroker3({ ...reporting({ directories: [{ ...disk, state: "full" }] }), isFenced: true }),
    ],
    ["disk-nearly-full", withBroker3(reporting({ directories: [{ ...disk, usableBytes: 9 }] }))],
    [
      "committed-records-quarantined",
      withBroker3(
        reporting({ quarantined: [{ ...oneLog, kind: "committed-records", sizeBytes: 1 }] }),
      ),
    ],
    ["replicas-offline", withBroker3(reporting({ offlineReplicas: oneLog }))],
    ["replicas-corrupt", withBroker3(reporting({ corruptReplicas: oneLog }))],
    ["hanging-transactions", withBroker3(reporting({ hangingTransactions: oneLog }))],
  ])("reports only %s", (code, changed) => {
    expect(assess(changed)).toMatchObject({ status: "unhealthy", findings: [{ code }] });
  });

  test.each([
    ["unconfirmed-records", "unconfirmed-records-quarantined"],
    ["stray-log", "data-quarantined"],
  ] as const)("notes the total size of quarantined %s", (kind, code) => {
    const sample = { ...oneLog, kind, sizeBytes: 1500 };
    expect(assess(withBroker3(reporting({ quarantined: [sample, sample] })))).toMatchObject({
      status: "healthy",
      findings: [{ code, message: expect.stringContaining("(3 kB)") }],
    });
  });

  test("a broker's mode is a note, not a problem", () => {
    expect(assess(withBroker3({ mode: "maintenance" }))).toMatchObject({
      status: "healthy",
      findings: [{ code: "brokers-in-maintenance", severity: "info" }],
    });
  });

  test("O10: a replica that a move has added and that is in sync replaces one that is not", () => {
    expect(assess(withPartitions({ replicas: [1, 2], isr: [1, 3] })).status).toBe("healthy");
  });

  test.each<Partial<ClusterFacts>>([
    { source: { kind: "stale", quorum: withVoters([voter(1), voter(2), voter(3)]).source.quorum } },
    { source: { kind: "public", reason: "denied", hasController: true } },
    withBroker3({ probe: { kind: "refused", reason: "too old" } }),
  ])("never calls a cluster healthy after skipping a check (%#)", (changed) => {
    expect(assess(changed)).toMatchObject({ status: "unknown", findings: [], skipped: [{}] });
  });

  test("summarizes many partitions, and puts critical findings first", () => {
    const examples = ["a-0", "a-1", "a-2", "a-3"];
    const { partitions } = withPartitions({ hasLeader: false, isr: [3], count: 5_000, examples });
    const { findings } = assess({ ...deadVoter, partitions: [...partitions, ...partitions] });
    expect(findings.map(({ message }) => message)).toEqual([
      "10000 partitions are offline: a-0, a-1, a-2, a-3, a-0 and 9995 more.",
      "Controller 3 is down. 2 of 3 voters are up, and 2 are needed.",
    ]);
  });
});

describe("assessStop", () => {
  const obstaclesOf = (changed: Partial<ClusterFacts>, nodeId = 1) =>
    assessStop({ ...healthy, ...changed }, [nodeId]).map(
      ({ code, unavoidable }) => `${code}${unavoidable ? " for good" : ""}`,
    );
  const onlyBrokers = withVoters([voter(7), voter(8), voter(9)]);

  test("nodes that can stop one at a time may be unable to stop together", () => {
    expect([obstaclesOf({}, 1), obstaclesOf({}, 2)]).toEqual([[], []]);
    expect(assessStop(healthy, [1, 2])).toMatchObject([
      { code: "quorum", unavoidable: true },
      { code: "partitions-under-min-isr", unavoidable: true },
    ]);
  });

  test.each<[string, Partial<ClusterFacts>, string[]]>([
    ["a healthy cluster", {}, []],
    ["stale metadata", { source: { kind: "stale", quorum: null } }, ["stale-metadata"]],
    ["another voter that is down", deadVoter, ["quorum"]],
    ["another voter that lags", slowVoter, ["quorum"]],
    ["two voters", withVoters([voter(1), voter(2)]), ["quorum for good"]],
    ["an ISR at its minimum", withPartitions({ isr: [1, 2] }), ["partitions-under-min-isr"]],
    ["an ISR that does not need it", withPartitions({ isr: [2, 3] }), []],
    ["an ISR that waits for it", withPartitions({ isr: [2] }), ["partitions-under-min-isr"]],
    ["the last member of an ISR", withPartitions({ isr: [1], minIsr: 1 }), ["partitions-offline"]],
    [
      "one replica",
      withPartitions({ replicas: [1], isr: [1], minIsr: 1 }),
      ["partitions-offline for good"],
    ],
    [
      "as many replicas as the minimum",
      withPartitions({ minIsr: 3 }),
      ["partitions-under-min-isr for good"],
    ],
    [
      "an outage of other brokers",
      withPartitions({ replicas: [3], isr: [3], hasLeader: false }),
      [],
    ],
    [
      "a dead broker that is still in the ISR",
      { ...onlyBrokers, ...withBroker3({ probe: silent }) },
      ["partitions-under-min-isr"],
    ],
    [
      "a broker with a failed disk that is still in the ISR",
      withBroker3(reporting({ directories: [{ ...disk, state: "failed" }] })),
      ["partitions-under-min-isr"],
    ],
    [
      "a dead node that the quorum has not missed yet",
      { ...withBroker3({ probe: silent }), partitions: [] },
      ["quorum"],
    ],
    [
      "a drained broker that is now only a controller",
      { ...withBroker3({ probe: silent, isFenced: true, mode: "draining" }), partitions: [] },
      [],
    ],
  ])("with %s", (_, changed, expected) => {
    expect(obstaclesOf(changed)).toEqual(expected);
  });

  test("a node that is already down can be stopped", () => {
    const down = withBroker3({ isFenced: true, probe: silent });
    const offline = withPartitions({ replicas: [3], isr: [3], hasLeader: false, minIsr: 1 });
    expect(obstaclesOf({ ...deadVoter, ...down, ...offline }, 3)).toEqual([]);
  });
});

describe("queues", () => {
  const topic = {
    name: "emails",
    oldestAgeMs: 600_000,
    retentionUsed: 0,
    hasRecentLoss: false,
    isPaused: false,
    messageBytesMax: 9,
  };
  const queue = {
    group: "mailer",
    workers: 1,
    waiting: 5,
    expired: 0,
    topics: [topic],
    isDeadLetteringStuck: false,
    deadLetterTopic: null,
  };

  test("queues that were not checked are listed, but do not change the status", () => {
    const facts = { ...healthy, ...withBroker3(reporting({ queueCount: 3 })) };
    expect(
      assessHealth({ ...facts, queues: [queue, { ...queue, isPartial: true }] }),
    ).toMatchObject({
      status: "healthy",
      skipped: [{ checks: ["queues"], reason: expect.stringContaining("1 of 3 queues") }],
    });
  });

  test("a queue that was created during the check does not count as skipped", () => {
    const facts = { ...healthy, ...withBroker3(reporting({ queueCount: 2 })), queues: [queue] };
    expect(assessHealth({ ...facts, queueCount: 1 }).skipped).toEqual([]);
    expect(assessHealth({ ...facts, queueCount: 2 }).skipped).toHaveLength(1);
  });

  test("a count that lacks a partition is given as a lower bound", () => {
    const partial = { ...queue, workers: 0, expired: 2, lacksPartitions: true };
    const messages = assessHealth({ ...healthy, queues: [partial] }).findings.map((f) => f.message);
    expect(messages.join()).toMatch(/at least 2 removed.*at least 5 waiting/);
  });

  test("a backlog alone is no finding, and a missing worker is only a note", () => {
    expect(assessHealth({ ...healthy, queues: [queue] }).findings).toEqual([]);
    expect(assessHealth({ ...healthy, queues: [{ ...queue, workers: 0 }] })).toMatchObject({
      status: "healthy",
      findings: [{ code: "queues-without-workers" }],
    });
  });

  test.each([
    [{ isCompacted: true }, "is compacted"],
    [{ messageBytesMax: 8 }, "max.message.bytes"],
    [{}, "may be unavailable"],
  ])("blocked dead letters are explained by the topic's config %o", (more, cause) => {
    const config = { acceptsDeadLetters: true, isCompacted: false, messageBytesMax: 9, ...more };
    const stuck = { ...queue, isDeadLetteringStuck: true, deadLetterTopic: { name: "d", config } };
    expect(assessHealth({ ...healthy, queues: [stuck] }).findings[0]?.message).toContain(cause);
  });

  test("blocked dead letters are explained by a missing prefix", () => {
    const deadLetterTopic = { name: "d", missingPrefix: "dead.", config: null };
    const queues = [{ ...queue, isDeadLetteringStuck: true, deadLetterTopic }];
    expect(assessHealth({ ...healthy, queues }).findings[0]?.message).toContain('prefix "dead."');
  });

  test("the problems of apps and queues leave the cluster healthy, unless jobs were lost", () => {
    const problems = { hasCrashed: true, hasFailed: true, hasDropped: true, hasDiverted: true };
    const apps = [{ app: "billing", blockedBy: ["orders"], ...problems }];
    const assess = (hasRecentLoss: boolean) => {
      const topics = [{ ...topic, retentionUsed: 1, hasRecentLoss }];
      const queues = [{ ...queue, isDeadLetteringStuck: true, topics }];
      return assessHealth({ ...healthy, apps, queues });
    };
    expect(assess(false).status).toBe("healthy");
    expect(assess(false).findings.map(({ scope }) => scope)).toEqual(Array(6).fill("application"));
    expect(assess(true).status).toBe("unhealthy");
    expect(assess(true).findings[0]).toMatchObject({ code: "jobs-lost", scope: "cluster" });
  });

  test("overdue scheduled jobs make the cluster unhealthy, even without a queue", () => {
    const overdueSchedules = { count: 1, examples: ["emails (3 due)"] };
    const facts = { ...healthy, ...withBroker3(reporting({ overdueSchedules })) };
    expect(assessHealth(facts)).toMatchObject({
      status: "unhealthy",
      findings: [{ code: "scheduled-jobs-overdue" }],
    });
  });
});

describe("the object store", () => {
  const backups = { intervalMs: 900_000, completeAgeMs: 1_000_000, problemCount: 0, error: null };
  const usual = {
    url: "s3://bucket",
    error: null,
    partitionsBehind: 1,
    bytesBehind: 9,
    behindMs: 300_000,
    backups,
  };
  const withBackups = (more: object) => ({ backups: { ...backups, ...more } });

  test.each([
    [{}, /^$/],
    [null, /^object-store-failing .* broker 3: sordini.object.store.url is not set/],
    [{ error: "no bucket" }, /^object-store-failing .* broker 3: no bucket/],
    [{ losses: { partitionCount: 2, example: "Lost a" } }, /^objects-lost .*Lost a.* 2 partitions/],
    [{ behindMs: 1_000_000 }, /^uploads-behind .* broker 3/],
    [withBackups({ problemCount: 2 }), /^backup-incomplete .* 2 problems/],
    [withBackups({ completeAgeMs: 3_000_000, error: "slow" }), /^backup-overdue .* old.*slow/],
    [withBackups({ completeAgeMs: null, problemCount: 1 }), /^backup-overdue No complete/],
    [withBackups({ completeAgeMs: null }), /^$/],
    [withBackups({ completeAgeMs: 3_000_000, intervalMs: 0 }), /^$/],
    [withBackups({ error: "slow", intervalMs: 0 }), /^backup-incomplete .*slow/],
    [withBackups({ problemCount: 1, intervalMs: 0 }), /^backup-incomplete .* 1 problem/],
  ])("%j is reported as %s", (more, expected) => {
    const brokers = healthy.brokers.map((broker) => {
      const status = { ...usual, ...more };
      const shared = { backups: { ...status.backups, error: null } };
      const own = broker.nodeId === 3 ? more : shared;
      return { ...broker, ...reporting({ objectStore: own && { ...usual, ...own } }) };
    });
    const { findings } = assessHealth({ ...healthy, brokers });
    expect(findings.map(({ code, message }) => `${code} ${message}`).join()).toMatch(expected);
  });
});
