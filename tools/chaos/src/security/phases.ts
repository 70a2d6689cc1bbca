// The changes of the security run, in the order and with the steps of an operator's runbook. Each
// phase also proves that it took effect, by showing that what it replaced is now refused.

import { randomBytes } from "node:crypto";
import type { ConnectionDescription } from "@sordini/client";
import type { Cluster, PasswordLogin } from "@sordini/testing";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { Credentials } from "../cluster/credentials.ts";
import type { Applications } from "./applications.ts";
import type { Operator, Settings } from "./operator.ts";
import { acceptsCertificate, acceptsClient, presents } from "./probes.ts";

export interface PhaseContext {
  readonly cluster: Cluster;
  readonly operator: Operator;
  readonly applications: Applications;
  /** Waits until all replicas are in sync, and the group has committed new records. */
  untilHealthy(): Promise<void>;
}

export interface Phase {
  readonly name: string;
  /** Whether nodes stop, which may cost a group member its session. */
  readonly stopsNodes: boolean;
  /** Makes the change, and returns the evidence that it took effect. Throws if it did not. */
  readonly run: (context: PhaseContext) => Promise<string>;
}

export const phases: readonly Phase[] = [
  { name: "accept-both", stopsNodes: true, run: acceptBoth },
  { name: "dial-tls", stopsNodes: true, run: dialTls },
  { name: "clients use TLS", stopsNodes: false, run: switchClients },
  { name: "TLS required", stopsNodes: true, run: requireTls },
  { name: "certificates", stopsNodes: false, run: renewCertificates },
  { name: "CA", stopsNodes: false, run: replaceCa },
  { name: "password", stopsNodes: false, run: changePassword },
];

/** A listener keeps its name when its protocol changes. */
const clientListener = "PLAINTEXT";
const controllerListener = "CONTROLLER";
const [oldCa, newCa] = ["old-ca", "new-ca"];
const administrator = randomLogin("admin");
const firstLogin = randomLogin("chaos");
const waitMsMax = 60_000;

async function acceptBoth(context: PhaseContext): Promise<string> {
  const { cluster, operator } = context;
  await operator.issueCertificates(oldCa);
  for (const login of [administrator, firstLogin]) await setPassword(operator, login);
  for (const { nodeId } of cluster.nodes) {
    operator.installTrustStore(nodeId, [oldCa]);
    operator.installKeyStore(nodeId, oldCa);
    operator.configure(nodeId, operator.storeSettingsOf(nodeId));
  }
  await rollingRestart(context, {
    "sordini.tls.migration": "accept-both",
    "listener.security.protocol.map": `${clientListener}:SASL_SSL,${controllerListener}:SSL`,
    "listener.name.controller.ssl.client.auth": "required",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": `User:${administrator.username}`,
    // Plaintext clients are anonymous, so the ACLs cannot be enforced yet.
    "sordini.acl.audit.only": "true",
  });
  operator.logIn(administrator);
  const access = ["--producer", "--consumer", "--topic", "chaos", "--group", "chaos"];
  await operator.sordini(["acl", "allow", firstLogin.username, ...access]);
  const { length } = await openPlaintextConnections(operator);
  if (length === 0) throw new Error("`cluster connections --plaintext` omits the open connections");
  return `the CLI logs in over TLS, and lists ${length} open plaintext connections`;
}

async function dialTls(context: PhaseContext): Promise<string> {
  await rollingRestart(context, { "sordini.tls.migration": "dial-tls" });
  const isNode = ({ clientId }: ConnectionDescription) => clientId.startsWith("sordini-node-");
  await untilNoPlaintext(context.operator, isNode);
  return "no node has a plaintext connection";
}

async function switchClients({ operator, applications }: PhaseContext): Promise<string> {
  const credentials = { tls: { ca: operator.bundleOf([oldCa]) }, sasl: firstLogin };
  await applications.switchToTls(credentials, administrator);
  await untilNoPlaintext(operator, () => true);
  return "`cluster connections --plaintext` lists no open connection";
}

async function requireTls(context: PhaseContext): Promise<string> {
  const settings = { "sordini.tls.migration": "none", "sordini.acl.audit.only": "false" };
  await rollingRestart(context, settings);
  await expectRefused(context, "a plaintext client", {});
  return "ACLs are enforced, and every broker refuses a plaintext client";
}

async function renewCertificates(context: PhaseContext): Promise<string> {
  await context.operator.issueCertificates(oldCa);
  await installCertificates(context, oldCa);
  return "every node presents its renewed certificate without a restart";
}

/** Trusts both CAs, installs certificates of the new one, and then drops the old one (S23). */
async function replaceCa(context: PhaseContext): Promise<string> {
  const { operator, applications } = context;
  const trusting = (cas: readonly string[]): Credentials => {
    return { tls: { ca: operator.bundleOf(cas) }, sasl: firstLogin };
  };
  await operator.issueCertificates(newCa);
  await installTrust(context, [oldCa, newCa]);
  await applications.update(trusting([oldCa, newCa]));
  await installCertificates(context, newCa);
  await installTrust(context, [newCa]);
  await applications.update(trusting([newCa]));
  await expectRefused(context, "a client that trusts only the old CA", trusting([oldCa]));
  return "every node refuses the old CA's certificates, and none was restarted";
}

async function changePassword(context: PhaseContext): Promise<string> {
  const { operator, applications } = context;
  const tls = { ca: operator.bundleOf([newCa]) };
  const sasl = randomLogin(firstLogin.username);
  await setPassword(operator, sasl);
  await untilEveryNode(context, "accepts the new password", (nodeId) =>
    acceptsClient(operator.endpointOf(nodeId, clientListener), { tls, sasl }),
  );
  await applications.update({ tls, sasl });
  await expectRefused(context, "the old password", { tls, sasl: firstLogin });
  return "every broker refuses the old password";
}

async function rollingRestart(context: PhaseContext, settings: Settings): Promise<void> {
  const { cluster, operator, applications } = context;
  for (const node of cluster.nodes) {
    operator.configure(node.nodeId, settings);
    await operator.restart(node);
    await context.untilHealthy();
    // Without an election, the restarted node would serve no client until the next node stops.
    await applications.client.admin().electLeaders();
  }
}

async function installCertificates(context: PhaseContext, ca: string): Promise<void> {
  const { cluster, operator } = context;
  for (const { nodeId } of cluster.nodes) operator.installKeyStore(nodeId, ca);
  await untilEveryNode(context, "presents its new certificate", (nodeId) =>
    presents(operator.endpointOf(nodeId, clientListener), operator.issuedTo(nodeId, ca)),
  );
  await context.untilHealthy();
}

async function installTrust(context: PhaseContext, cas: readonly string[]): Promise<void> {
  const { cluster, operator } = context;
  for (const { nodeId } of cluster.nodes) operator.installTrustStore(nodeId, cas);
  for (const ca of [oldCa, newCa]) {
    const isTrusted = cas.includes(ca);
    const what = `${isTrusted ? "accepts" : "refuses"} a node's certificate from ${ca}`;
    await untilEveryNode(context, what, async (nodeId) => {
      const endpoint = operator.endpointOf(nodeId, controllerListener);
      return (await acceptsCertificate(endpoint, operator.issuedTo(1, ca))) === isTrusted;
    });
  }
  await context.untilHealthy();
}

async function expectRefused(
  { cluster, operator }: PhaseContext,
  what: string,
  credentials: Partial<Credentials>,
): Promise<void> {
  for (const { nodeId } of cluster.nodes) {
    const isAccepted = await acceptsClient(
      operator.endpointOf(nodeId, clientListener),
      credentials,
    );
    if (isAccepted) throw new Error(`Node ${nodeId} still serves ${what}`);
  }
}

async function untilEveryNode(
  { cluster }: PhaseContext,
  what: string,
  holds: (nodeId: number) => Promise<boolean>,
): Promise<void> {
  for (const { nodeId } of cluster.nodes) {
    await untilWithRetries({ what: `node ${nodeId} ${what}`, maxMs: waitMsMax }, () =>
      holds(nodeId),
    );
  }
}

async function untilNoPlaintext(
  operator: Operator,
  isOfInterest: (connection: ConnectionDescription) => boolean,
): Promise<void> {
  let remaining: readonly ConnectionDescription[] = [];
  try {
    await untilWithRetries(
      { what: "the plaintext connections are closed", maxMs: waitMsMax },
      async () => {
        remaining = (await openPlaintextConnections(operator)).filter(isOfInterest);
        return remaining.length === 0;
      },
    );
  } catch (error) {
    throw new Error(`${(error as Error).message}: ${JSON.stringify(remaining)}`, { cause: error });
  }
}

/** The command also lists the connections of the last day that have since closed. */
async function openPlaintextConnections(operator: Operator): Promise<ConnectionDescription[]> {
  const output = await operator.query(["cluster", "connections", "--plaintext", "-o", "json"]);
  return (JSON.parse(output) as ConnectionDescription[]).filter(({ open }) => open);
}

async function setPassword(operator: Operator, login: PasswordLogin): Promise<void> {
  await operator.sordini(["user", "set", login.username, "--password-stdin"], login.password);
}

function randomLogin(username: string): PasswordLogin {
  return { mechanism: "scram-sha-512", username, password: randomBytes(16).toString("hex") };
}
