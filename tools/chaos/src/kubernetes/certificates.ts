import { run } from "./command.ts";

/** The keys of a TLS Secret. */
export type TlsSecret = Readonly<Record<"tls.key" | "tls.crt" | "ca.crt", string>>;

const request = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1"];

/** Creates a CA in `directory`, and returns a function that issues certificates for `hosts`. */
export async function createIssuer(
  directory: string,
  hosts: readonly string[],
): Promise<() => Promise<TlsSecret>> {
  const [keyFile, certificateFile] = [`${directory}/ca.key`, `${directory}/ca.crt`];
  await run([...request, "-subj", "/CN=ca", "-keyout", keyFile, "-out", certificateFile]);
  const ca = await run(["openssl", "x509", "-in", certificateFile]);
  const names = hosts.map((host) => `DNS:${host}`).join(",");
  const extensions = [`subjectAltName=${names}`, "basicConstraints=CA:FALSE"];
  return async () => {
    const pem = await run([
      ...request,
      ...["-subj", "/CN=sordini", "-CA", certificateFile, "-CAkey", keyFile, "-keyout", "-"],
      ...extensions.flatMap((extension) => ["-addext", extension]),
    ]);
    const [key = "", certificate = ""] = pem.split(/(?=-----BEGIN CERTIFICATE)/);
    return { "tls.key": key, "tls.crt": certificate, "ca.crt": ca };
  };
}
