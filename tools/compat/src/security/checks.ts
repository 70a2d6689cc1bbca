import { saslMechanisms } from "@sordini/model";
import type { Admin } from "@sordini/client";
import { until } from "@sordini/toolkit/until";
import {
  type Adapter,
  type ClientUnderTest,
  type PreparedClient,
  UnsupportedError,
} from "../adapter.ts";
import { assertEqual, invoke, recordsOf } from "../checks/context.ts";
import { outcomeOf, type Result } from "../checks/run-checks.ts";
import {
  type Access,
  expiringListener,
  loginLifetimeMs,
  type SecureCluster,
} from "./secure-cluster.ts";

export interface SecurityCheck {
  readonly name: string;
  run(context: SecurityContext): Promise<void>;
}

interface SecurityContext {
  readonly client: ClientUnderTest;
  readonly prepared: PreparedClient;
  readonly cluster: SecureCluster;
  /** The super user's admin client. */
  readonly admin: Admin;
  /** The name of the check's topic, which is empty and has one partition, and of its group. */
  readonly topic: string;
  /** Opens the client under test. It is closed after the check. */
  readonly open: (access: Access) => Promise<Adapter>;
}

/** The checks that need the secure cluster, in the order of the rows in docs/compatibility.md. */
export const securityChecks: readonly SecurityCheck[] = [
  { name: "Security: TLS", run: (context) => produceAndConsume(context, context.cluster.tls) },
  {
    name: "Security: mutual TLS",
    run: (context) => produceAndConsume(context, context.cluster.mutualTls),
  },
  ...saslMechanisms.map(
    (mechanism): SecurityCheck => ({
      name: `Security: SASL_SSL with ${mechanism}`,
      run: (context) => produceAndConsume(context, context.cluster.sasl[mechanism]),
    }),
  ),
  { name: "Security: error for a wrong password", run: refuseWrongPassword },
  { name: "Security: error for a missing ACL", run: refuseMissingAcl },
  { name: "Security: re-authentication (KIP-368)", run: reauthenticate },
];

export interface RunSecurityChecksOptions {
  readonly client: ClientUnderTest;
  readonly prepared: PreparedClient;
  readonly cluster: SecureCluster;
  readonly checks: readonly SecurityCheck[];
  readonly onResult?: (result: Result) => void;
}

/** Runs checks with one client. A check that fails is reported in its result and does not throw. */
export async function runSecurityChecks(
  options: RunSecurityChecksOptions,
): Promise<readonly Result[]> {
  const { client, prepared, cluster, checks, onResult } = options;
  const admin = cluster.sordini.admin();
  const results: Result[] = [];
  for (const [index, check] of checks.entries()) {
    const topic = `${client.name.replaceAll(/[^a-z]/g, "-")}-${index}`;
    await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: 1 }]);
    await using adapters = new AsyncDisposableStack();
    const open = async ({ bootstrap, security }: Access): Promise<Adapter> =>
      adapters.adopt(await prepared.open(bootstrap, security), (adapter) => adapter.close());
    const context = { client, prepared, cluster, admin, topic, open };
    const result = await outcomeOf(check.name, check.run(context));
    results.push(result);
    onResult?.(result);
  }
  return results;
}

const records = recordsOf(10);

/** Only `access.principal` has ACLs for the topic, so success also proves the client's identity. */
async function produceAndConsume(context: SecurityContext, access: Access): Promise<void> {
  const { admin, topic, open } = context;
  await allowProducerAndConsumer(context, access.principal);
  const adapter = await open(access);
  await produce(adapter, topic);
  await join(adapter, topic);
  await untilConsumed(
    adapter,
    records.map(({ value }) => String(value)),
  );
  await adapter.close();
  const [group] = await admin.describeGroupLag([topic]);
  assertEqual(group?.partitions[0]?.offset, records.length, "The committed offset");
}

async function refuseWrongPassword(context: SecurityContext): Promise<void> {
  const access = context.cluster.sasl["SCRAM-SHA-512"];
  await allowProducerAndConsumer(context, access.principal);
  const sasl = { mechanism: "SCRAM-SHA-512", username: "alice", password: "wrong" } as const;
  const security = { ...access.security, sasl };
  const generic = genericLoginErrors[context.client.name];
  await assertRefused(context, { ...access, security }, generic ?? /authentication.?failed/i);
  if (generic !== undefined) throw new UnsupportedError("a specific error for a failed login");
}

/** These clients only log a failed login while they bootstrap, and then raise a generic error. */
const genericLoginErrors: Readonly<Record<string, RegExp>> = {
  "kafka-python": /KafkaTimeoutError: Unable to bootstrap/,
  aiokafka: /KafkaConnectionError: Unable to bootstrap/,
  "kafka-python-legacy": /NoBrokersAvailable/,
};

/** The user may write to another topic, which is what an idempotent producer needs to start. */
async function refuseMissingAcl(context: SecurityContext): Promise<void> {
  const access = context.cluster.sasl["SCRAM-SHA-512"];
  await allowProducerAndConsumer({ ...context, topic: "another" }, access.principal);
  // This release discards a Metadata response whose only topic has an error, and so times out.
  const timesOut = context.client.name === "kafka-python-legacy";
  const expected = timesOut
    ? /Failed to update metadata/
    : /topic.?authorization|not authorized to access this topic/i;
  await assertRefused(context, access, expected);
  if (timesOut) throw new UnsupportedError("a specific error for a missing ACL");
}

/** Throws unless producing fails with the expected error and stores nothing. */
async function assertRefused(
  { admin, topic, open }: SecurityContext,
  access: Access,
  expected: RegExp,
): Promise<void> {
  const error = await open(access)
    .then((adapter) => produce(adapter, topic))
    .then(() => "no error", describeError);
  if (!expected.test(error)) throw new Error(`Expected ${expected}, but got: ${error}`);
  const [end] = await admin.listOffsets([{ topic, partition: 0 }], "latest");
  assertEqual(end?.offset, 0, "The topic's end offset");
}

/** Includes nested errors, because some clients wrap the broker's error in one of their own. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const nested: unknown[] = error instanceof AggregateError ? [...error.errors] : [];
  if (error.cause !== undefined) nested.push(error.cause);
  return [String(error), ...nested.map(describeError)].join(": ");
}

/**
 * A member consumes for longer than its logins are valid. The broker closes a connection whose
 * login has expired, so a client that did not re-authenticate would have to replace it.
 */
async function reauthenticate(context: SecurityContext): Promise<void> {
  const { prepared, cluster, admin, topic, open } = context;
  if (!prepared.canReauthenticate) throw new UnsupportedError("re-authentication");
  await allowProducerAndConsumer(context, cluster.expiring.principal);
  const adapter = await open(cluster.expiring);
  await join(adapter, topic);
  await using producer = cluster.sordini.producer();
  const values: string[] = [];
  const passOneRecord = async (): Promise<void> => {
    const value = `value ${values.length}`;
    values.push(value);
    await producer.send(topic, { value });
    await untilConsumed(adapter, values);
  };
  await passOneRecord();
  const before = await expiringConnections(admin);
  const endMs = performance.now() + 1.5 * loginLifetimeMs;
  while (performance.now() < endMs) await passOneRecord();
  const after = await expiringConnections(admin);
  if (after.size === 0) throw new Error("The broker lists no connection of the client");
  // Clients also open connections on demand, and close those that they used only to bootstrap.
  const hasOpened = [...after].some((address) => !before.has(address));
  const hasLost = [...before].some((address) => !after.has(address));
  if (hasOpened && hasLost) throw new Error("The client has replaced one of its connections");
}

async function expiringConnections(admin: Admin): Promise<Set<string>> {
  const connections = (await admin.listConnections()).flatMap((broker) => broker.connections);
  const expiring = connections.filter(({ listener }) => listener === expiringListener);
  return new Set(expiring.map(({ address }) => address));
}

/** Grants less than `kafka-acls.sh --producer --consumer`, which also allows topic creation. */
function allowProducerAndConsumer(
  { admin, topic: resourceName }: SecurityContext,
  principal: string,
): Promise<void> {
  return admin.createAcls([
    { principal, operation: "write", resourceType: "topic", resourceName },
    { principal, operation: "read", resourceType: "topic", resourceName },
    { principal, operation: "read", resourceType: "group", resourceName },
  ]);
}

function produce(adapter: Adapter, topic: string): Promise<null> {
  return invoke({ adapter }, "produce", { topic, records, codec: "none", acks: "all" });
}

function join(adapter: Adapter, topic: string): Promise<null> {
  return invoke({ adapter }, "join", { group: topic, topic, protocol: "classic", instance: null });
}

/** Waits until the member has consumed exactly these values, in order. */
async function untilConsumed(adapter: Adapter, expected: readonly string[]): Promise<void> {
  let values: readonly string[] = [];
  await until(
    () => `the member has consumed ${expected.length} records. It has ${values.length}.`,
    async () => {
      ({ values } = await invoke({ adapter }, "progress", {}));
      return values.length >= expected.length;
    },
  );
  assertEqual(values, expected, "The consumed values");
}
