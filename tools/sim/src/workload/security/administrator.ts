import { isFailure } from "@sordini/base";
import { type Acl, type AdminCommand, topicByName } from "@sordini/metadata";
import type { AclBatch, SecurityHistory } from "../../checkers/security/security-history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import {
  aclOf,
  credentialOf,
  dataTopic,
  firstUser,
  fixedAcls,
  guardedGroup,
  idleTopic,
  type Password,
  restrictedUsers,
  superUser,
  throttledUser,
} from "./accounts.ts";

const submitMs = 900;
const pauseMsMax = 400;
/** The quotas of the throttled user, in bytes a second. A batch has about 70 bytes. */
const byteRates = [50, 150, 400];

const resources = [
  {
    resourceType: "topic",
    names: [dataTopic, idleTopic, "guarded-", "*"],
    operations: ["read", "write", "all"],
  },
  {
    resourceType: "topic",
    names: [dataTopic, idleTopic, "guarded-"],
    operations: ["read", "describe"],
  },
  { resourceType: "group", names: [guardedGroup, "guarded-"], operations: ["read", "all"] },
  { resourceType: "cluster", names: ["kafka-cluster"], operations: ["alter"] },
] as const;

/** The restricted users start with these ACLs, so that there is something to revoke. */
const initialAcls = (
  [
    ["allow", "User:alice", "all", "guarded-"],
    ["allow", "User:bob", "all", "guarded-"],
    ["deny", "User:bob", "write", dataTopic],
  ] as const
).map(([permission, principal, operation, resourceName]) =>
  aclOf({ permission, principal, operation, resourceType: "topic", resourceName }),
);

/** A super user that changes ACLs, users and quotas through random brokers. */
export class Administrator extends LoadLoop {
  readonly #cluster: SimCluster;
  readonly #history: SecurityHistory;
  readonly #client: ClusterClient;

  constructor(cluster: SimCluster, history: SecurityHistory) {
    super();
    this.#cluster = cluster;
    this.#history = history;
    this.#client = new ClusterClient(cluster, superUser);
  }

  /** Creates the first ACLs, users, quota and topics, and waits until every broker has them. */
  async prepare(): Promise<void> {
    const cluster = this.#cluster;
    const { replicationFactor } = cluster.shape;
    const sizes = { partitions: 1, replicationFactor, assignments: [], configs: [] };
    const topics = [dataTopic, idleTopic].map((name) => ({ name, ...sizes }));
    while (topics.some(({ name }) => topicByName(cluster.image, name) === undefined)) {
      await this.#submitUntilDone({ kind: "createTopics", validateOnly: false, topics });
    }
    await Promise.all([
      this.#submitUntilDone(
        this.#commandOf({ kind: "create", acls: [...fixedAcls, ...initialAcls] }),
      ),
      this.#submitUntilDone(setPasswords([...restrictedUsers, throttledUser], "usual")),
      this.#submitUntilDone(setQuota(this.#client.chance.pick(byteRates))),
    ]);
    const offset = this.#history.lastChangeOffset;
    const isBehind = (id: number) => (cluster.brokerAt(id)?.metadata.metadataOffset ?? 0) < offset;
    while (cluster.brokerIds.some(isBehind)) await this.#client.process.sleep(20);
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(0, pauseMsMax));
    if (this.isStopped) return;
    const draw = chance.pick([
      () => this.#createAcls(),
      () => this.#createAcls(),
      () => this.#deleteAcls(),
      () => this.#deleteAcls(),
      () => this.#changeUser(),
      () => setQuota(chance.pick([...byteRates, null])),
    ]);
    await this.#client.submit(draw(), submitMs);
  }

  #createAcls(): AdminCommand {
    const length = this.#client.chance.between(1, 4);
    return this.#commandOf({ kind: "create", acls: Array.from({ length }, () => this.#drawAcl()) });
  }

  #drawAcl(): Acl {
    const { chance } = this.#client;
    const { resourceType, names, operations } = chance.pick(resources);
    const permission = chance.isHit(0.35) ? "deny" : "allow";
    // A denial for everyone would also hit the other workloads.
    const users = [...restrictedUsers, permission === "allow" ? "*" : firstUser];
    return aclOf({
      permission,
      principal: `User:${chance.pick(users)}`,
      operation: chance.pick<Acl["operation"]>(operations),
      resourceType,
      resourceName: chance.pick<string>(names),
    });
  }

  #deleteAcls(): AdminCommand {
    const isFixed = (acl: Acl) => fixedAcls.some(({ principal }) => principal === acl.principal);
    const existing = [...this.#history.latest.acls.values()];
    const acls = existing.filter((acl) => !isFixed(acl) && this.#client.chance.isHit(0.35));
    return acls.length > 0 ? this.#commandOf({ kind: "delete", acls }) : this.#createAcls();
  }

  #changeUser(): AdminCommand {
    const { chance } = this.#client;
    const user = chance.pick([...restrictedUsers, firstUser]);
    const exists = this.#history.latest.users.has(user);
    if (user === firstUser || (exists && chance.isHit(0.6))) {
      return { kind: "alterUsers", changes: [{ user, set: [], remove: null }] };
    }
    return setPasswords([user], chance.pick(["usual", "usual", "other"]));
  }

  #commandOf(batch: AclBatch): AdminCommand {
    this.#history.expect(batch);
    const { kind, acls } = batch;
    return kind === "create" ? { kind: "createAcls", acls } : { kind: "deleteAcls", filters: acls };
  }

  async #submitUntilDone(command: AdminCommand): Promise<void> {
    for (;;) {
      const result = await this.#client.submit(command, submitMs);
      await this.#client.process.sleep(20);
      if (result.outcome === "responded" && !isFailure(result.reply)) return;
    }
  }
}

function setPasswords(users: readonly string[], password: Password): AdminCommand {
  const changes = users.map((user) => ({ user, set: [credentialOf(user, password)], remove: [] }));
  return { kind: "alterUsers", changes };
}

function setQuota(bytesPerSecond: number | null): AdminCommand {
  const entity = [{ type: "user", name: throttledUser }];
  const changes = [{ key: "producer_byte_rate", value: bytesPerSecond?.toString() ?? null }];
  return { kind: "alterClientQuotas", alterations: [{ entity, changes }], validateOnly: false };
}
