import { isFailure } from "@sordini/base";
import type { Access } from "../../checkers/security/security-state.ts";
import { callerNamed } from "../cluster-client.ts";
import { aclOf, restrictedUsers } from "./accounts.ts";
import { SecureClient } from "./secure-client.ts";

/**
 * Tries to create ACLs as a restricted user, which is allowed only while it may alter the cluster.
 * It needs no login, so it also reaches brokers that have not loaded their metadata yet.
 */
export class Delegate extends SecureClient {
  #attempts = 0;

  protected override async next(): Promise<void> {
    await this.pause(500);
    if (!this.isStopped) void this.#createAcl();
  }

  async #createAcl(): Promise<void> {
    const { client, cluster, security } = this;
    const principal = `User:${client.chance.pick(restrictedUsers)}`;
    const resource = { resourceType: "topic", resourceName: `unused.${this.#attempts++}` } as const;
    const acls = [aclOf({ permission: "allow", principal, operation: "read", ...resource })];
    const access: Access = {
      principal,
      operation: "alter",
      resourceType: "cluster",
      resourceName: "kafka-cluster",
    };
    const caller = { ...callerNamed("delegate"), principal };
    await client.request(client.chance.pick(cluster.brokerIds), "createAcls", async (broker) => {
      const { watch } = security.of(broker);
      const since = watch.mark();
      // The change is checked when it is committed, because the response may never come.
      const onCommitted = () => watch.checkServed(since, access);
      security.history.expect({ kind: "create", acls, onCommitted });
      const reply = await broker.api.createAcls(
        { kind: "createAcls", acls },
        { caller, timeoutMs: 900 },
      );
      if (!isFailure(reply)) cluster.counts.add("cluster accesses allowed");
      else if (reply.error === "CLUSTER_AUTHORIZATION_FAILED") {
        watch.checkDenied(since, access);
        cluster.counts.add("cluster accesses denied");
      }
    });
  }
}
