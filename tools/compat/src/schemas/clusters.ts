import assert from "node:assert/strict";
import { type Cluster, startCluster } from "@sordini/testing";
import type { Connection, SchemaAdapter } from "./adapter.ts";
import { checkAdministration, refusalCheck } from "./administration.ts";
import { examples, examplesWithReferences } from "./examples.ts";
import { checkRoundTrips, type Roles, type Run } from "./round-trips.ts";

/** `protobufSerdes` take part only in the Protobuf examples that have no references. */
export async function checkPlaintextCluster(
  run: Run,
  protobufSerdes: readonly [string, SchemaAdapter][],
): Promise<void> {
  await using cluster = await startCluster({ brokers: 3, http: true });
  const anyone = connectionsTo(cluster, { clientOptions: cluster.clientOptions });
  const roles = { admin: anyone, producer: anyone, consumer: anyone };
  for (const example of examples) {
    const isPlainProtobuf = example.schemaType === "PROTOBUF" && example.references.length === 0;
    const adapters = new Map([...run.adapters, ...(isPlainProtobuf ? protobufSerdes : [])]);
    if (adapters.size > 0) await checkRoundTrips({ ...run, adapters }, roles, example);
  }
  await checkAdministration(run, anyone);
}

/** Uses HTTPS and basic authentication. The producer has only Write, and the consumer only Read. */
export async function checkSecureCluster(run: Run): Promise<void> {
  await using cluster = await startCluster({ brokers: 3, http: true, secure: true });
  const { security } = cluster;
  const { caFile } = security;
  const shared = examplesWithReferences.flatMap(({ references }) => references);
  const write = { operation: "write", resourceType: "topic" } as const;
  const producer = await security.createUser("producer", {
    acls: [
      { ...write, resourceName: "orders-", patternType: "prefixed" },
      ...shared.map(({ name }) => ({ ...write, resourceName: name })),
    ],
  });
  const consumer = await security.createUser("consumer", { consume: ["orders-*"] });
  const roles = {
    admin: connectionsTo(cluster, { caFile, clientOptions: cluster.clientOptions }),
    producer: connectionsTo(cluster, { caFile, clientOptions: producer.clientOptions }),
    consumer: connectionsTo(cluster, { caFile, clientOptions: consumer.clientOptions }),
  };
  for (const example of examplesWithReferences) {
    await checkRoundTrips(run, roles, { ...example, name: `secure-${example.name}` });
  }
  await checkRefusals(run, roles);
}

async function checkRefusals({ adapters, report }: Run, roles: Roles): Promise<void> {
  const schema = '{"type": "record", "name": "R", "fields": []}';
  for (const [name, adapter] of adapters) {
    const refuses = refusalCheck(adapter);
    const register = async (connection: Connection, subject = `orders-${name}-value`) =>
      adapter.administer(connection, subject).register?.(schema);
    await report.check(`secure-refusals: ${name}`, async () => {
      await refuses(40301, register(roles.consumer()));
      await refuses(40301, register(roles.producer(), "payments-value"));
      await refuses(40101, register(withWrongPassword(roles.producer())));
      // With its default options, kafkajs's client also sets the subject's compatibility level.
      if (name === "kafkajs") await refuses(40301, register(roles.producer()));
      else assert.ok(await register(roles.producer()));
    });
  }
}

function withWrongPassword(connection: Connection): Connection {
  const { clientOptions } = connection;
  assert.ok(clientOptions.sasl);
  const sasl = { ...clientOptions.sasl, password: "wrong" };
  return { ...connection, clientOptions: { ...clientOptions, sasl } };
}

function connectionsTo({ nodes }: Cluster, user: Omit<Connection, "url">): () => Connection {
  const urls = nodes.map(({ httpUrl }) => httpUrl);
  let count = 0;
  return () => ({ ...user, url: urls[count++ % urls.length] as string });
}
