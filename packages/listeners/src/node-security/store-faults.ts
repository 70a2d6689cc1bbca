import type { X509Certificate } from "node:crypto";
import {
  allowsUsage,
  certificatesOf,
  certifiesHost,
  type KeyMaterial,
  trialHandshake,
} from "@sordini/security/tls";

// This module predicts whether nodes can connect to each other with given stores. Like Kafka, it
// lets this node's own stores stand in for those of the other nodes
// (docs/design/requests.md#connections).

/** The contents of one node's stores for one listener. */
export interface NodeStores {
  readonly accepting: KeyMaterial;
  readonly dialing: KeyMaterial;
}

/** What the other nodes demand of this one. */
export interface PeerDemands {
  /** The host that the certificate must contain, or null if host names are not verified. */
  readonly host: string | null;
  /** An optional certificate must be trusted if it is presented. */
  readonly clientCertificate: "ignored" | "optional" | "required";
  /** Returns null unless a certificate names a node other than this one. */
  readonly checkDeclaredNode: (stores: NodeStores) => string | null;
  /** Returns null if the settings say that the certificate belongs to a node. */
  readonly checkPrincipal: (stores: NodeStores) => string | null;
}

type FaultKind = "serverTrust" | "clientTrust" | "host" | "node" | "principal";

/** Returns a sentence for each reason why nodes with these stores would refuse each other. */
export async function findFaults(
  stores: NodeStores,
  others: readonly NodeStores[],
  demands: PeerDemands,
): Promise<ReadonlyMap<FaultKind, string>> {
  const faults = new Map<FaultKind, string>();
  const pairs = others.flatMap((other) => [
    { client: stores.dialing, server: other.accepting },
    { client: other.dialing, server: stores.accepting },
  ]);
  for (const { client, server } of [
    { client: stores.dialing, server: stores.accepting },
    ...pairs,
  ]) {
    if (server.key === undefined) continue;
    const presented = presentable(client);
    const outcome = await trialHandshake({ client: presented, server });
    if (outcome.server !== null) faults.set("serverTrust", untrusted(outcome.server));
    if (outcome.client !== null && demands.clientCertificate !== "ignored") {
      faults.set("clientTrust", untrusted(outcome.client));
    }
    if (presented.cert === undefined && demands.clientCertificate === "required") {
      faults.set("clientTrust", "This node's certificate lacks the clientAuth usage.");
    }
  }
  for (const [kind, fault] of [
    ["host", checkHost(stores, demands)],
    ["node", demands.checkDeclaredNode(stores)],
    ["principal", demands.checkPrincipal(stores)],
  ] as const) {
    if (fault !== null) faults.set(kind, fault);
  }
  return faults;
}

/**
 * Returns why a node with the `next` stores could not talk to nodes with the current or the next
 * ones, or null. A fault that the current stores have too is no reason, so that new files alone can
 * repair a cluster whose certificates have expired.
 */
export async function checkReload(
  { current, next }: { readonly current: NodeStores; readonly next: NodeStores },
  demands: PeerDemands,
): Promise<string | null> {
  if (current.accepting.key === undefined && !keepsAnyCa(current.dialing, next.dialing)) {
    return "The new trust store has none of the current CAs. Add a new CA next to the old one.";
  }
  const faults = await findFaults(next, [current], demands);
  if (faults.size === 0) return null;
  const known = await findFaults(current, [], demands);
  return [...faults].find(([kind]) => !known.has(kind))?.[1] ?? null;
}

/** Returns null unless the other nodes would refuse the certificate because of its host names. */
export function checkHost({ accepting }: NodeStores, { host }: PeerDemands): string | null {
  const certificate = leafOf(accepting);
  if (host === null || certificate === undefined || certifiesHost(certificate, host)) return null;
  return `This node's certificate does not contain its advertised host ${host}.`;
}

/** Leaves out a certificate that is only for servers, because the other node would refuse it. */
export function presentable(material: KeyMaterial): KeyMaterial {
  const certificate = leafOf(material);
  if (certificate !== undefined && allowsUsage(certificate, "client")) return material;
  return { ca: material.ca, cert: undefined, key: undefined };
}

/** Returns the certificate of the private key, or undefined without a key store. */
export function leafOf({ cert }: KeyMaterial): X509Certificate | undefined {
  return certificatesOf(cert)[0];
}

function untrusted(reason: string): string {
  return (
    `A node's trust store does not vouch for a node's certificate (${reason}). Add a new CA to ` +
    "all trust stores before the certificates change, and remove the old CA last."
  );
}

/** A node without a key store has no certificate with which to try a new trust store. */
function keepsAnyCa(current: KeyMaterial, next: KeyMaterial): boolean {
  const valid = certificatesOf(current.ca).filter((each) => each.validToDate > new Date());
  const keys = certificatesOf(next.ca).map(({ publicKey }) => publicKey);
  return valid.length === 0 || valid.some((each) => keys.some((key) => key.equals(each.publicKey)));
}
