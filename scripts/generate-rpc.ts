// Generates packages/rpc/src/generated from proto/ for `npm run gen`. A test in packages/rpc
// generates the same files in a temporary directory and checks that they are current.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = dirname(dirname(fileURLToPath(import.meta.url)));

export const protoFiles = [
  "sordini/client/v1/client.proto",
  "sordini/group/v1/group.proto",
  "sordini/transaction/v1/transaction.proto",
  "sordini/admin/v1/admin.proto",
  "sordini/security/v1/user.proto",
  "sordini/security/v1/acl.proto",
  "sordini/security/v1/quota.proto",
  "sordini/operations/v1/lag.proto",
  "sordini/operations/v1/event.proto",
  "sordini/operations/v1/inspection.proto",
  "sordini/operations/v1/move.proto",
  "sordini/schemas/v1/schemas.proto",
  "sordini/peer/v1/peer.proto",
  "sordini/peer/v1/metrics.proto",
  "sordini/peer/v1/repair.proto",
  "sordini/peer/v1/relay.proto",
  "sordini/node/v1/node.proto",
  "sordini/security/v1/authentication.proto",
  "sordini/security/v1/connection.proto",
  "grpc/health/v1/health.proto",
] as const;

/** Writes protobufjs static code for every message (rpc.js and rpc.d.ts) into `directory`. */
export function generate(directory: string): void {
  mkdirSync(directory, { recursive: true });
  const out = join(directory, "rpc.js");
  // pbjs derives the type declarations from comments, so the first run keeps them. The second run
  // drops them, because every process loads this code when it starts.
  runPbjs(out, ["--dts"]);
  runPbjs(out, ["--no-comments"]);
  // The gRPC reflection service needs the schemas as data, also in a published package.
  execFileSync(
    process.execPath,
    [
      join(root, "node_modules/@bufbuild/buf/bin/buf"),
      "build",
      join(root, "proto"),
      "-o",
      join(directory, "descriptors.binpb"),
    ],
    // The tests have no user configuration directory, and buf fails if it cannot look in one.
    { stdio: ["ignore", "inherit", "inherit"], env: { ...process.env, BUF_CONFIG_DIR: directory } },
  );
  for (const file of [out, join(directory, "rpc.d.ts")]) {
    const banner = "// Generated from proto/ by `npm run gen`; not edited by hand.\n";
    writeFileSync(file, banner + readFileSync(file, "utf8"));
  }
}

function runPbjs(out: string, options: readonly string[]): void {
  execFileSync(
    process.execPath,
    [
      join(root, "node_modules/protobufjs-cli/bin/pbjs"),
      "-t",
      "static-module",
      "-w",
      "esm",
      "--force-number",
      "-r",
      "sordini",
      "--dependency",
      "protobufjs/minimal.js",
      "--no-delimited",
      "--no-typeurl",
      "--no-verify",
      "--no-convert",
      "--no-service",
      "-p",
      join(root, "proto"),
      "-o",
      out,
      ...options,
      ...protoFiles,
    ],
    { stdio: ["ignore", "inherit", "inherit"] },
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  generate(join(root, "packages/rpc/src/generated"));
}
