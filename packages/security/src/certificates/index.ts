// This entry creates a CA and the certificates that it signs, all with P-256 keys:
//
//   const ca = await createCa();
//   const node = await issueNodeCertificate(ca, { nodeId: 1, hosts: ["kafka-1", "10.0.0.1"] });
//   const alice = await issueClientCertificate(ca, { name: "alice" }); // User:CN=alice
//
// `CertificateDirectory` does the same, and keeps the results in files.

export * from "./directory.ts";
export * from "./issue.ts";
