import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type CertificateAndKey,
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { run } from "@sordini/toolkit/install";
import type { ClientCertificate, JavaStore } from "../adapter.ts";

/** The certificates of a test cluster, as PEM files and as Java's stores. */
export interface Stores {
  readonly caFile: string;
  readonly trustStores: Readonly<Record<JavaStore["type"], JavaStore>>;
  /** The JKS key store of node 1. */
  readonly node: JavaStore;
  /** The certificate of `User:CN=client`. Its key store is in PKCS#12 format. */
  readonly client: ClientCertificate;
}

const password = "store-secret";

/**
 * Creates the certificates in `directory`, and converts them with OpenSSL and keytool, as a Kafka
 * operator would. Rejects with a MissingRuntimeError if one of these is not installed.
 */
export async function createStores(directory: string, host: string): Promise<Stores> {
  const ca = await createCa();
  const caFile = join(directory, "ca.crt");
  writeFileSync(caFile, ca.cert);
  const node = await issueNodeCertificate(ca, { nodeId: 1, hosts: [host] });
  const client = await issueClientCertificate(ca, { name: "client" });
  const storeAt = (name: string, type: JavaStore["type"]): JavaStore => {
    return { file: join(directory, name), type, password };
  };
  return {
    caFile,
    trustStores: {
      JKS: await createTrustStore(storeAt("truststore.jks", "JKS"), caFile),
      PKCS12: await createTrustStore(storeAt("truststore.p12", "PKCS12"), caFile),
    },
    node: (await createKeyStore(storeAt("node.jks", "JKS"), node)).keyStore,
    client: await createKeyStore(storeAt("client.p12", "PKCS12"), client),
  };
}

async function createTrustStore(store: JavaStore, caFile: string): Promise<JavaStore> {
  const target = ["-keystore", store.file, "-storetype", store.type, "-storepass", password];
  await run("keytool", ["-importcert", "-noprompt", "-alias", "ca", "-file", caFile, ...target]);
  return store;
}

/** keytool cannot import a PEM key, so OpenSSL exports it to PKCS#12 first. */
async function createKeyStore(
  keyStore: JavaStore,
  { cert, key }: CertificateAndKey,
): Promise<ClientCertificate> {
  const { file, type } = keyStore;
  const [certFile, keyFile, exported] = [`${file}.crt`, `${file}.key`, `${file}.exported`];
  writeFileSync(certFile, cert);
  writeFileSync(keyFile, key);
  const output = ["-out", exported, "-passout", `pass:${password}`];
  await run("openssl", ["pkcs12", "-export", "-in", certFile, "-inkey", keyFile, ...output]);
  const source = ["-srckeystore", exported, "-srcstorepass", password];
  const target = ["-destkeystore", file, "-deststoretype", type, "-deststorepass", password];
  await run("keytool", ["-importkeystore", "-noprompt", ...source, ...target]);
  return { certFile, keyFile, keyStore };
}
