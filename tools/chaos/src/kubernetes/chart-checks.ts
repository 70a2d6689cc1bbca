import assert from "node:assert/strict";
import { chartDirectory, run } from "./command.ts";
import type { Namespace } from "./namespace.ts";

const tls = { existingSecret: "tls" };
const clientsUse = (protocol: string) => ({ listeners: { client: { protocol } } });
const withSasl = { ...clientsUse("SASL_SSL"), tls, sasl: { existingSecret: "passwords" } };
const withCertificates = { ...clientsUse("SSL"), tls: { ...tls, sslClientAuth: "required" } };
const nodesAreSuperUsers = { extraConfig: { "super.users": "User:CN=sordini" } };
const monitored = { metrics: { serviceMonitor: { enabled: true } } };
const external = { externalAccess: { enabled: true } };
const onlyOutside = { ...withSasl, ...external, listeners: { external: { protocol: "SASL_SSL" } } };
const trustsAnonymous = { extraConfig: { "super.users": "User:ANONYMOUS" } };
const withVariable = (name: string) => ({ extraEnvVars: [{ name, value: "2" }] });
const withNodePorts = (nodePortBase: number) => ({
  externalAccess: {
    enabled: true,
    allowInsecure: true,
    service: { type: "NodePort", nodePortBase },
  },
});
const mount = { name: "keys", mountPath: "/etc/keys" };
const withAdditions = {
  ...withNodePorts(30_000),
  broker: { replicaCount: 1 },
  console: { service: { type: "NodePort", nodePort: 30_080 } },
  commonLabels: { team: "data", tier: "storage" },
  podLabels: { tier: "log" },
  extraConfig: { "sordini.broker.count": 1 },
  extraVolumes: [{ name: "keys", secret: { secretName: "keys" } }],
  extraVolumeMounts: [mount],
  sidecars: [
    {
      name: "agent",
      image: "agent",
      volumeMounts: [mount],
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    },
  ],
};
const topic = { name: "orders", partitions: 6, config: { "retention.ms": 604_800_000 } };

/** Values that together use every option, except for the ServiceMonitor, which needs a CRD. */
const validValues: readonly object[] = [
  {},
  withAdditions,
  { skipTrial: true },
  { controller: { replicaCount: 1 }, console: { enabled: false }, pdb: { create: false } },
  {
    controller: { controllerOnly: true, persistence: { size: "1Gi" } },
    broker: { replicaCount: 3, resources: { limits: { memory: "4Gi" } } },
    persistence: { storageClass: "fast" },
    rackAwareness: { enabled: true },
    provisioning: { topics: [topic] },
    extraConfig: { "log.retention.ms": 604_800_000, "auto.create.topics.enable": false },
    extraEnvVars: [{ name: "TZ", value: "UTC" }],
    objectStore: { url: "s3://backups?endpoint=http://s3:8333&region=a", existingSecret: "s3" },
    serviceAccount: { annotations: { "eks.amazonaws.com/role-arn": "arn:aws:iam::1:role/a" } },
    image: { pullSecrets: ["registry"] },
    nodeSelector: { disk: "ssd" },
    tolerations: [{ key: "dedicated", operator: "Exists" }],
    podLabels: { team: "data" },
  },
  { externalAccess: { enabled: true, allowInsecure: true } },
  { ...withCertificates, acls: { enabled: false } },
  {
    ...withCertificates,
    ...nodesAreSuperUsers,
    externalAccess: { enabled: true, service: { type: "NodePort" } },
  },
  {
    ...clientsUse("SASL_PLAINTEXT"),
    sasl: { client: { users: ["shop"] }, passwords: { admin: "a,b:c", node: "n", shop: "s" } },
  },
  {
    ...onlyOutside,
    ...trustsAnonymous,
    externalAccess: {
      enabled: true,
      host: "kafka-{id}.example.com",
      service: { annotations: { host: "kafka-{id}" }, loadBalancerSourceRanges: ["10.0.0.0/8"] },
    },
    networkPolicy: { enabled: true, httpClients: [{ namespaceSelector: {} }] },
  },
];

const invalidValues: readonly (readonly [values: object, message: RegExp])[] = [
  [{ replicaCount: 3 }, /replicaCount/],
  [{ controller: { replicas: 3 } }, /replicas/],
  [{ controller: { replicaCount: 2 } }, /controller.replicaCount/],
  [{ controller: { controllerOnly: true } }, /has no broker/],
  [{ externalAccess: { enabled: true, host: "kafka.example.com" } }, /must contain \{id\}/],
  [{ provisioning: { topics: [{ name: "a", replicationFactor: 4 }] } }, /only 3 brokers/],
  [{ extraConfig: { "authorizer.class.name": "StandardAuthorizer" } }, /would deny the hooks/],
  [
    { ...clientsUse("SASL_SSL"), tls, sasl: { passwords: { admin: "a", shop: "s" } } },
    /Add shop to sasl.client.users/,
  ],
  [{ objectStore: { url: "file:///backups" } }, /objectStore.url/],
  [{ objectStore: { existingSecret: "s3" } }, /needs objectStore.url/],
  [clientsUse("SSL"), /Set tls.existingSecret/],
  [{ tls }, /no listener uses it/],
  [{ sasl: { client: { users: ["shop"] } } }, /no listener uses it/],
  [clientsUse("SASL_PLAINTEXT"), /admin has no password/],
  [
    { ...clientsUse("SASL_PLAINTEXT"), sasl: { passwords: { admin: "a", node: "a\\b" } } },
    /The password of the user node contains/,
  ],
  [
    { ...clientsUse("SASL_SSL"), tls: { ...tls, sslClientAuth: "required" } },
    /applies only to a listener with the protocol SSL/,
  ],
  [{ extraConfig: { "controller.quorum.voters": "" } }, /The chart sets/],
  [external, /allowInsecure=true/],
  [{ ...external, ...clientsUse("SSL"), tls }, /allowInsecure=true/],
  [{ ...external, ...clientsUse("SASL_PLAINTEXT"), sasl: withSasl.sasl }, /allowInsecure=true/],
  [{ console: { service: { type: "LoadBalancer" } } }, /allowInsecure=true/],
  [withCertificates, /Add its subject to super.users/],
  [{ ...withSasl, ...monitored }, /needs a user of its own/],
  [{ ...withCertificates, ...nodesAreSuperUsers, ...monitored }, /needs a certificate of its own/],
  [{ acls: { enabled: true }, extraConfig: { "authorizer.class.name": "" } }, /contradicts/],
  [onlyOutside, /add User:ANONYMOUS to super.users/],
  [{ ...onlyOutside, ...nodesAreSuperUsers }, /add User:ANONYMOUS to super.users/],
  [{ extraConfig: { "sordini.broker.count": 2 } }, /A pod runs one broker/],
  [{ extraConfig: { "sordini.broker.count ": 2 } }, /may contain only/],
  [withVariable("SORDINI_BROKER_COUNT"), /A pod runs one broker/],
  [withVariable("KAFKA_SORDINI_BROKER_COUNT"), /A pod runs one broker/],
  [withVariable("KAFKA_CFG_SORDINI_BROKER_COUNT"), /A pod runs one broker/],
  [withVariable("KAFKA_LOG_DIRS"), /The chart sets log.dirs/],
  [withVariable("KAFKA_SUPER_USERS"), /Set it in extraConfig/],
  [{ extraConfig: { "sordini.host.id": "a" } }, /The chart sets/],
  [{ extraConfig: { "metadata.log.dir": "/tmp/metadata" } }, /on the node's volume/],
  [{ commonLabels: { "app.kubernetes.io/name": "kafka" } }, /sets the label/],
  [{ extraVolumes: [{ name: "data" }] }, /is taken/],
  [{ sidecars: withAdditions.sidecars }, /Add it to extraVolumes/],
  [{ extraVolumeMounts: [{ name: "tmp", mountPath: "/mnt/shared/config/" }] }, /would hide/],
  [{ externalAccess: { service: { nodePortBase: 30_000 } } }, /type=NodePort/],
];

/** Checks what needs only helm. */
export async function checkRendering(): Promise<void> {
  await run(["helm", "lint", "--strict", chartDirectory]);
  await checkMetricsLogin();
  await checkAuthorizer();
  await checkNotes();
  await checkRevisions();
  await checkAdditions();
  for (const values of validValues) {
    const [first, second] = await Promise.all([render(values), render(values)]);
    assert.equal(first, second, "A template contains a random value");
    assert.doesNotMatch(first, /\de\+\d\d\b|<no value>|<nil>/);
  }
  for (const [values, message] of invalidValues) await assert.rejects(render(values), message);

  const withSuperUser = await render({
    ...clientsUse("SASL_PLAINTEXT"),
    sasl: { existingSecret: "passwords" },
    extraConfig: { "super.users": "User:ops" },
  });
  assert.match(withSuperUser, /super\.users=User:admin;User:ops\n/);

  const brokers = await Promise.all([0, 2].map((replicaCount) => controllerSet(replicaCount)));
  assert.equal(brokers[0], brokers[1], "Adding brokers would restart the controllers");

  const mounted = await Promise.all(["", "other"].map((name) => configMapOfFirstHook(name)));
  assert.equal(mounted[0], mounted[1], "An upgrade with new names would start an empty cluster");
}

/** Lets the API server validate all objects and admit all pods, without creating them. */
export async function checkWithApiServer(namespace: Namespace): Promise<void> {
  const strictly = ["--dry-run=server", "--validate=strict", "--warnings-as-errors"];
  const create = namespace.kubectlCommand("create", ...strictly, "--filename", "-");
  for (const values of validValues) await run(create, await render(values, namespace.name));
}

async function controllerSet(replicaCount: number): Promise<string | undefined> {
  const objects = (await render({ broker: { replicaCount } })).split("\n---\n");
  const found = objects.find((text) => /StatefulSet\nmetadata:\n.*-controller\n/.test(text));
  assert.ok(found, "The chart has no StatefulSet for the controllers");
  return found.trim();
}

/** Returns the ConfigMap from which the hook before an upgrade reads the installed values. */
async function configMapOfFirstHook(fullnameOverride: string): Promise<string> {
  const [, name] = /name: (\S+)\n +optional: true/.exec(await render({ fullnameOverride })) ?? [];
  assert.ok(name, "The hook before an upgrade mounts no ConfigMap");
  return name;
}

function render(values: object, namespace = "default"): Promise<string> {
  const options = ["--namespace", namespace, "--kube-version", "1.28.0", "--values", "-"];
  return run(["helm", "template", "sordini", chartDirectory, ...options], JSON.stringify(values));
}

/** Each change that restarts the controllers must remove the old pods from `sordini-updated`. */
async function checkRevisions(): Promise<void> {
  const changes = [
    {},
    { image: { tag: "next" } },
    { extraConfig: { "log.retention.hours": 72 } },
    { podAnnotations: { restarted: "today" } },
    withNodePorts(30_000),
    withNodePorts(31_000),
  ];
  const revisions = new Set<string>();
  for (const values of changes) {
    const manifests = await render({ ...values, broker: { replicaCount: 2 } });
    const [selector = "", ...labels] = manifests.match(/sordini\/revision: .+/g) ?? [];
    assert.deepEqual(labels, [selector], "The Service must select the controllers, and only them");
    revisions.add(selector);
  }
  assert.equal(revisions.size, changes.length, "An outdated controller would count as updated");
}

async function checkAdditions(): Promise<void> {
  const manifests = await render(withAdditions);
  const ports = manifests.match(/(?<=nodePort: )\d+/g)?.map(Number);
  assert.deepEqual(ports, [30_080, 30_000, 30_001, 30_002, 30_100]);
  for (const object of manifests.split("\n---\n")) {
    assert.match(object, /^ {4}team: data$/m);
    const immutable = object.match(/^ {2}(selector|volumeClaimTemplates):\n( {4}.*\n?)+/gm) ?? [];
    assert.doesNotMatch(immutable.join(), /team/, "The common labels could never be changed");
    if (!object.includes("kind: StatefulSet")) continue;
    assert.match(object, /^ {8}team: data\n +tier: log$/m);
    assert.match(object, /mountPath: \/etc\/keys.+image: agent.+secretName: keys/s);
    assert.doesNotMatch(object, /optional: true/);
  }
}

/** Logins imply the authorizer, and anonymous clients are trusted only if the values say so. */
async function checkAuthorizer(): Promise<void> {
  const authorizer = /^ +authorizer.class.name=org/m;
  const openInside = { ...onlyOutside, ...trustsAnonymous };
  for (const values of [withSasl, openInside, { ...withCertificates, ...nodesAreSuperUsers }]) {
    const manifests = await render(values);
    assert.match(manifests, authorizer);
    assert.equal(manifests.includes("User:ANONYMOUS"), values === openInside);
    assert.doesNotMatch(await render({ ...values, acls: { enabled: false } }), authorizer);
  }
}

/** The notes that `helm install` prints say whether a client needs no login. */
async function checkNotes(): Promise<void> {
  const command = [
    "helm",
    "install",
    "sordini",
    chartDirectory,
    "--dry-run=client",
    "--values",
    "-",
  ];
  const withoutAcls = { acls: { enabled: false } };
  const open = [{}, { ...clientsUse("SSL"), tls }, { ...onlyOutside, ...withoutAcls }];
  for (const values of [...open, withSasl, { ...withSasl, ...withoutAcls }]) {
    const notes = await run(command, JSON.stringify(values));
    assert.equal(notes.includes("WARNING: This cluster is open"), open.includes(values));
  }
}

/** With logins, Prometheus gets credentials of its own, which may only read the metrics. */
async function checkMetricsLogin(): Promise<void> {
  const sasl = { existingSecret: "passwords", client: { users: ["metrics"] } };
  const manifests = await render({ ...withSasl, ...monitored, sasl });
  assert.match(manifests, /sordini.http.authentication=basic/);
  assert.match(manifests, /password: \{ name: "passwords", key: metrics \}/);
  assert.match(manifests, /sordini acl allow metrics --cluster --operation describe/);
  const plaintext = /allow.plaintext.credentials=true/;
  assert.doesNotMatch(manifests, plaintext);
  assert.match(await render({ ...clientsUse("SASL_PLAINTEXT"), ...monitored, sasl }), plaintext);

  const certificate = { existingSecret: "scraper", principal: "User:CN=scraper" };
  const metrics = { serviceMonitor: { enabled: true, certificate } };
  const mutual = await render({ ...withCertificates, ...nodesAreSuperUsers, metrics });
  assert.match(mutual, /keySecret: \{ name: "scraper"/);
  assert.match(mutual, /sordini acl allow 'User:CN=scraper' --cluster --operation describe/);
}
