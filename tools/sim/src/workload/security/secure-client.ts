import type { NodeId } from "@sordini/base";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import type { Password } from "./accounts.ts";
import type { ClusterSecurity } from "./cluster-security.ts";
import type { GuardedRecords } from "./guarded-records.ts";
import { ScramConnection } from "./scram-connection.ts";

export interface SecureClientOptions {
  readonly cluster: SimCluster;
  readonly security: ClusterSecurity;
  readonly records: GuardedRecords;
}

/** The base class of the clients that use the guarded topics. */
export abstract class SecureClient extends LoadLoop {
  protected readonly cluster: SimCluster;
  protected readonly security: ClusterSecurity;
  protected readonly records: GuardedRecords;
  protected readonly client: ClusterClient;
  #connections = 0;

  constructor({ cluster, security, records }: SecureClientOptions) {
    super();
    this.cluster = cluster;
    this.security = security;
    this.records = records;
    this.client = new ClusterClient(cluster);
  }

  /** Usually returns the topic's leader. Other brokers must deny the same requests. */
  protected brokerFor(topic: string): NodeId {
    const { chance } = this.client;
    const { leader } = this.records.partitionOf(topic);
    return leader < 0 || chance.isHit(0.15) ? chance.pick(this.cluster.brokerIds) : leader;
  }

  /** Logs in at `brokerFor(topic)`. Resolves to null if that fails. */
  protected connect(
    topic: string,
    user: string,
    password: Password,
  ): Promise<ScramConnection | null> {
    const { client, security } = this;
    const address = `secure-${client.process.nodeId}:${this.#connections++}`;
    const brokerId = this.brokerFor(topic);
    return ScramConnection.open({ client, security, brokerId, address, user, password });
  }

  protected pause(msMax: number): Promise<void> {
    return this.client.process.sleep(this.client.chance.within(0, msMax));
  }
}
