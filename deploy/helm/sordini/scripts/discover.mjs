// Writes a broker's server.properties: the chart's settings, and those that depend on where the pod
// runs. It fails if it cannot find one, so that the broker never starts with a wrong address.
import { readFile, writeFile } from "node:fs/promises";
import { isIPv6 } from "node:net";
import { setTimeout } from "node:timers/promises";

const { env } = process;
const loadBalancerPort = 9095;

const lines = [];
if (env.RACK_LABEL) lines.push(`broker.rack=${await findRack()}`);
if (env.EXTERNAL_TYPE) {
  lines.push(`advertised.listeners=${env.ADVERTISED_INSIDE},EXTERNAL://${await findAddress()}`);
}
const discovered = lines.join("\n");
const common = await readFile("/etc/sordini/chart/server.properties", "utf8");
await writeFile("/mnt/shared/config/server.properties", `${common}${discovered}\n`);
console.log(discovered);

async function findRack() {
  const { metadata } = await get(`nodes/${env.NODE_NAME}`);
  const rack = metadata.labels[env.RACK_LABEL];
  if (rack) return rack;
  throw new Error(`The Kubernetes node ${env.NODE_NAME} has no label ${env.RACK_LABEL}`);
}

async function findAddress() {
  if (env.EXTERNAL_TYPE === "LoadBalancer") {
    return addressOf(env.EXTERNAL_HOST || (await waitForLoadBalancer()), loadBalancerPort);
  }
  const { spec } = await getService();
  return addressOf(env.EXTERNAL_HOST || env.NODE_IP, spec.ports[0].nodePort);
}

async function waitForLoadBalancer() {
  for (let attempt = 0; attempt < 120; attempt++) {
    const [ingress] = (await getService()).status.loadBalancer.ingress ?? [];
    if (ingress) return ingress.hostname || ingress.ip;
    console.log(`Waiting for the load balancer of the Service ${env.EXTERNAL_SERVICE}`);
    await setTimeout(5_000);
  }
  throw new Error(`The Service ${env.EXTERNAL_SERVICE} has no load balancer after ten minutes`);
}

function getService() {
  return get(`namespaces/${env.NAMESPACE}/services/${env.EXTERNAL_SERVICE}`);
}

async function get(path) {
  const server = addressOf(env.KUBERNETES_SERVICE_HOST, env.KUBERNETES_SERVICE_PORT);
  const token = await readFile("/var/run/kubernetes/token", "utf8");
  const response = await fetch(`https://${server}/api/v1/${path}`, {
    headers: { authorization: `Bearer ${token}` },
    signal: AbortSignal.timeout(30_000),
  });
  if (response.ok) return response.json();
  throw new Error(`Cannot read ${path} from the Kubernetes API: ${await response.text()}`);
}

function addressOf(host, port) {
  return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
}
