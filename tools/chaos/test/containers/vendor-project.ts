import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import { freePorts } from "@sordini/testing";
import { onTestFinished } from "vitest";
import { vendorDirectory, type VendorFile } from "../../../../scripts/compose/vendor-files.ts";
import { docker, imageName } from "./engine.ts";

/** A compose file of a vendor, in which only the image and the host's ports have been replaced. */
export interface VendorProject {
  /** The published ports, for clients on the host. */
  readonly brokers: string[];
  readonly compose: (...args: string[]) => Promise<string>;
}

/**
 * Prepares a project that is removed after the current test. If the test fails, the last log lines
 * are printed. `secrets` is the directory that `createSecrets` has filled.
 */
export async function vendorProject(file: VendorFile, secrets: string): Promise<VendorProject> {
  const ports = await freePorts(file.nodes.length);
  const freePortOf = new Map(file.nodes.map(({ port }, index) => [`${port.host}`, ports[index]]));
  const text = file.text
    .replace(/(?<=image: )\S+/g, imageName)
    .replace(/\b\d{4,5}\b/g, (number) => `${freePortOf.get(number) ?? number}`);
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-compose-"));
  const path = join(directory.path, file.name);
  writeFileSync(path, text);
  cpSync(secrets, join(directory.path, "secrets"), { recursive: true });

  const project = ["--project-name", `sordini-test-${randomUUID().slice(0, 8)}`, "--file", path];
  const compose = (...args: string[]) => docker("compose", ...project, ...args);
  onTestFinished(async ({ task }) => {
    using _directory = directory;
    if (task.result?.state === "fail") process.stderr.write(await compose("logs", "--tail", "25"));
    await compose("down", "--volumes", "--timeout", "0");
  });
  return { brokers: ports.map((port) => `localhost:${port}`), compose };
}

/**
 * Creates the directory that the compose files mount as `./secrets`, with one JKS key store for
 * all `hosts`. Needs OpenSSL and keytool. Resolves to the certificate of the CA in PEM format.
 */
export async function createSecrets(directory: string, hosts: readonly string[]): Promise<string> {
  cpSync(join(vendorDirectory, "secrets"), directory, { recursive: true });
  const password = readFileSync(join(directory, "store-password"), "utf8").trim();
  const ca = await createCa();
  // Like the certificates of a Kafka cluster, this one does not name a Sordini node.
  const node = await issueNodeCertificate(ca, { nodeId: 0, roles: [], subject: "CN=kafka", hosts });
  writeFileSync(join(directory, "ca.crt"), ca.cert);
  writeFileSync(join(directory, "kafka.pem"), `${node.key}\n${node.cert}`);
  const script = `
    openssl pkcs12 -export -in kafka.pem -out kafka.p12 -passout pass:${password}
    keytool -importkeystore -noprompt -srckeystore kafka.p12 -srcstorepass ${password} \\
      -destkeystore kafka.keystore.jks -deststoretype JKS -deststorepass ${password}
    keytool -importcert -noprompt -alias ca -file ca.crt \\
      -keystore kafka.truststore.jks -storetype JKS -storepass ${password}
    chmod -R a+rX .`;
  await promisify(execFile)("sh", ["-ec", script], { cwd: directory });
  return ca.cert;
}
