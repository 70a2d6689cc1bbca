import { startCluster } from "@sordini/compat/test-cluster";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";

test("a user who may not describe internal topics lists groups and transactions", async () => {
  await using cluster = await startCluster({ brokers: 1, secure: true });
  await using root = new Client(cluster.clientOptions);
  await root.admin().createTopics([{ name: "orders" }, { name: "invoices" }]);
  await root.producer().send("orders", { value: "paid" });
  for (const name of ["billing", "hidden"]) {
    await root.admin().resetGroupOffsets(name, { to: "earliest", topics: ["orders"] });
    const transaction = await root.producer({ transactionalId: name }).transaction();
    await transaction.send("invoices", { value: name });
    await transaction.commit();
  }
  const permissions = { consume: ["orders"], groups: ["billing"], transactionalIds: ["billing"] };
  const user = await cluster.security.createUser("reader", permissions);
  await using client = new Client(user.clientOptions);
  const admin = client.admin();
  await expect.poll(() => admin.listGroups()).toMatchObject([{ group: "billing" }]);
  await expect
    .poll(() => admin.summarizeGroups({ topic: "orders" }))
    .toMatchObject({ groups: [{ group: "billing", lag: 1 }], complete: true });
  await expect.poll(() => admin.listTransactions()).toMatchObject([{ transactionalId: "billing" }]);
});
