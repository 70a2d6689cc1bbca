// In this file, a registry is the HOST/PATH of an OCI registry, such as ghcr.io/sordini.
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../checkout.ts";
import { channelOf, isBackport, version } from "../version.ts";
import { isPublished, lookUp, run } from "./commands.ts";

/** Some registries respond with "denied" for a repository that does not exist yet. */
const missing = /not found|no such manifest|(manifest|name) unknown|denied/i;
const versionLabel = "org.opencontainers.image.version";

/** Builds and pushes `sordini:VERSION-ARCHITECTURE` for this machine, unless it exists. */
export function publishImage(registry: string): void {
  const image = `${registry}/sordini:${version}-${process.arch === "x64" ? "amd64" : process.arch}`;
  const http = isLoopback(registry) ? ["--insecure"] : [];
  if (isPublished(image, ["docker", "manifest", "inspect", ...http, image], missing)) return;
  const label = `--label=${versionLabel}=${version}`;
  // An image with attestations is already a list, which `docker manifest` cannot combine.
  const variables = { BUILDX_NO_DEFAULT_ATTESTATIONS: "1" };
  run(["docker", "build", "--file=deploy/Dockerfile", label, `--tag=${image}`, "."], variables);
  run(["docker", "push", image]);
}

/**
 * Pushes the list of the images under the version, and under its channel unless that has a newer
 * version. Throws if an image is missing.
 */
export function combineImages(registry: string, architectures: readonly string[]): void {
  const images = architectures.map((each) => `${registry}/sordini:${version}-${each}`);
  const http = isLoopback(registry) ? ["--insecure"] : [];
  const channel = channelOf(version);
  const current = versionOfImage(`${registry}/sordini:${channel}`);
  for (const tag of isBackport(version, current) ? [version] : [version, channel]) {
    const list = `${registry}/sordini:${tag}`;
    run(["docker", "manifest", "create", "--amend", ...http, list, ...images]);
    run(["docker", "manifest", "push", "--purge", ...http, list]);
  }
}

/** Returns undefined if the registry has no such image. */
function versionOfImage(image: string): string | undefined {
  if (lookUp(image, ["docker", "pull", image], missing) === undefined) return undefined;
  const format = `--format={{index .Config.Labels "${versionLabel}"}}`;
  return execFileSync("docker", ["image", "inspect", format, image], { encoding: "utf8" }).trim();
}

/** Pushes `charts/sordini`, unless this version exists. It uses the image in the same registry. */
export function publishChart(options: { registry: string; workDirectory: string }): void {
  const { registry, workDirectory } = options;
  const charts = `oci://${registry}/charts`;
  const http = isLoopback(registry) ? ["--plain-http"] : [];
  const lookup = ["show", "chart", `${charts}/sordini`, `--version=${version}`, ...http];
  if (isPublished(`${charts}/sordini:${version}`, ["helm", ...lookup], missing)) return;

  const copy = join(workDirectory, "sordini");
  cpSync(join(root, "deploy/helm/sordini"), copy, { recursive: true });
  const path = join(copy, "values.yaml");
  const values = readFileSync(path, "utf8");
  writeFileSync(path, values.replace(/(?<=^ {2}repository: ).+/m, `${registry}/sordini`));
  run(["helm", "package", copy, `--destination=${workDirectory}`]);
  run(["helm", "push", join(workDirectory, `sordini-${version}.tgz`), charts, ...http]);
}

/** Only a rehearsal's registry may be reached without TLS. */
function isLoopback(registry: string): boolean {
  return /^(127\.0\.0\.1|localhost)[:/]/.test(registry);
}
