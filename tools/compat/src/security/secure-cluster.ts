import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type SaslMechanism, saslMechanisms } from "@sordini/model";
import { Client } from "@sordini/client";
import { freePorts, startCluster } from "@sordini/testing";
import type { PasswordLogin, Security } from "../adapter.ts";
import { storeSettings } from "../clients/java.ts";
import { nodeTlsOptions } from "../clients/node-tls.ts";
import { startIdentityProvider } from "./identity-provider.ts";
import { createStores, type Stores } from "./stores.ts";

/** One way to connect to the cluster, and the principal that it results in. */
export interface Access {
  readonly bootstrap: string;
  readonly security: Security;
  readonly principal: string;
}

/** A single node with ACLs and several secure listeners. Only `superUser` has any permissions. */
export interface SecureCluster extends AsyncDisposable {
  readonly tls: Access;
  readonly mutualTls: Access;
  readonly sasl: Readonly<Record<SaslMechanism, Access>>;
  /** A SCRAM listener whose logins expire after `loginLifetimeMs`, to test re-authentication. */
  readonly expiring: Access;
  readonly superUser: Access;
  /** Sordini's SDK, logged in as the super user. */
  readonly sordini: Client;
}

/** The name of the listener of `SecureCluster.expiring`. */
export const expiringListener = "EXPIRING";
/** librdkafka logs in again after 90 % of this time, and needs the rest on a busy machine. */
export const loginLifetimeMs = 12_000;

const protocols = {
  TLS: "SSL",
  MTLS: "SSL",
  SASL: "SASL_SSL",
  [expiringListener]: "SASL_SSL",
  INTERNAL: "SSL",
  CONTROLLER: "SSL",
} as const;
type Addresses = Readonly<Record<keyof typeof protocols, string>>;

const host = "127.0.0.1";
const admin = { username: "admin", password: "admin-secret" };
const scramUser = { username: "alice", password: "alice-secret" };
const plainUser = { username: "bob", password: "bob-secret" };
const oauthClientId = "service";

/** Starts the cluster. Rejects with a MissingRuntimeError if keytool or OpenSSL is missing. */
export async function startSecureCluster(): Promise<SecureCluster> {
  await using cleanup = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "sordini-compat-"));
  cleanup.defer(() => rmSync(directory, { recursive: true }));
  const stores = await createStores(directory, host);
  const provider = cleanup.use(await startIdentityProvider(oauthClientId));
  const addresses = await chooseAddresses();
  const settings = {
    ...listenerSettings(addresses),
    ...securitySettings(stores),
    ...provider.brokerSettings,
  };
  cleanup.use(await startCluster({ brokers: 1, settings }));

  const { caFile, trustStores, client: certificate } = stores;
  const tls = { caFile, trustStore: trustStores.JKS };
  const withPassword = (sasl: PasswordLogin): Access => {
    const principal = `User:${sasl.username}`;
    return { bootstrap: addresses.SASL, security: { ...tls, sasl }, principal };
  };
  const sasl = {
    PLAIN: withPassword({ mechanism: "PLAIN", ...plainUser }),
    "SCRAM-SHA-256": withPassword({ mechanism: "SCRAM-SHA-256", ...scramUser }),
    "SCRAM-SHA-512": withPassword({ mechanism: "SCRAM-SHA-512", ...scramUser }),
    OAUTHBEARER: {
      bootstrap: addresses.SASL,
      security: { ...tls, sasl: provider.login },
      principal: `User:${oauthClientId}`,
    },
  };
  const sordini = cleanup.use(
    new Client({
      bootstrap: addresses.SASL,
      tls: nodeTlsOptions(tls),
      sasl: { mechanism: "scram-sha-512", ...admin },
    }),
  );
  const kept = cleanup.move();
  return {
    tls: { bootstrap: addresses.TLS, security: tls, principal: "User:ANONYMOUS" },
    mutualTls: {
      bootstrap: addresses.MTLS,
      security: { caFile, trustStore: trustStores.PKCS12, certificate },
      principal: "User:CN=client",
    },
    sasl,
    expiring: { ...sasl["SCRAM-SHA-256"], bootstrap: addresses[expiringListener] },
    superUser: withPassword({ mechanism: "SCRAM-SHA-512", ...admin }),
    sordini,
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

async function chooseAddresses(): Promise<Addresses> {
  const names = Object.keys(protocols);
  const ports = await freePorts(names.length);
  return Object.fromEntries(names.map((name, i) => [name, `${host}:${ports[i]}`])) as Addresses;
}

function listenerSettings(addresses: Addresses): Record<string, string> {
  const listeners = Object.entries(addresses).map(([name, address]) => `${name}://${address}`);
  const protocolMap = Object.entries(protocols).map(([name, protocol]) => `${name}:${protocol}`);
  return {
    listeners: listeners.join(","),
    "advertised.listeners": listeners.join(","),
    "listener.security.protocol.map": protocolMap.join(","),
    "inter.broker.listener.name": "INTERNAL",
    "controller.quorum.voters": `1@${addresses.CONTROLLER}`,
  };
}

function securitySettings({ node, trustStores }: Stores): Record<string, string> {
  const plainModule = "org.apache.kafka.common.security.plain.PlainLoginModule";
  const plainUsers = `user_${plainUser.username}="${plainUser.password}"`;
  const initialUsers = [admin, scramUser].map((user) => `${user.username}:${user.password}`);
  return {
    ...storeSettings("keystore", node),
    ...storeSettings("truststore", trustStores.JKS),
    "ssl.client.auth": "required",
    "listener.name.tls.ssl.client.auth": "none",
    "listener.name.sasl.sasl.enabled.mechanisms": saslMechanisms.join(","),
    "listener.name.sasl.plain.sasl.jaas.config": `${plainModule} required ${plainUsers};`,
    "listener.name.expiring.connections.max.reauth.ms": String(loginLifetimeMs),
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": `User:${admin.username}`,
    "sordini.initial.users": initialUsers.join(","),
  };
}
