// `npm run task release:publish`. The release workflow and a rehearsal both run this script.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { version } from "../version.ts";
import { combineImages, publishChart, publishImage } from "./containers.ts";
import { publishPackages } from "./packages.ts";

const usage = `Usage: npm run task release:publish -- STEP --tag vVERSION --registry REGISTRY

Each step skips what the registry already has, so you can repeat it after a failure.

  image     Build and push the image for this machine's architecture. REGISTRY is HOST/PATH.
  chart     Combine the images under the version's tag, and push the chart. REGISTRY is the same.
  packages  Build and publish the npm packages. REGISTRY is a URL.

  --architectures LIST  The images that "chart" combines (default: amd64,arm64)
  --provenance URL      Attest that this repository's workflow has built the packages`;

const workDirectory = mkdtempSync(join(tmpdir(), "sordini-publish-"));
try {
  await publish();
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`);
  process.exitCode = 1;
} finally {
  rmSync(workDirectory, { recursive: true, force: true });
}

async function publish(): Promise<void> {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      tag: { type: "string", default: "" },
      registry: { type: "string", default: "" },
      architectures: { type: "string", default: "amd64,arm64" },
      provenance: { type: "string" },
    },
  });
  const { tag, registry, architectures, provenance } = values;
  const step = positionals.join(" ");
  if (!["image", "chart", "packages"].includes(step)) throw new Error(usage);
  if (tag !== `v${version}`) {
    throw new Error(`--tag must be v${version}, the version of this checkout, but is "${tag}".`);
  }
  if (step === "packages") {
    // npm replaces an invalid URL with its default registry.
    if (!/^https?:\/\//.test(registry) || !URL.canParse(registry)) {
      throw new Error(`--registry must be a URL such as http://127.0.0.1:4873, not "${registry}".`);
    }
    return publishPackages({ registry, provenance, workDirectory });
  }
  // Docker takes a host without a dot or a port for an account on Docker Hub.
  if (!/^[\w-]+([.:][\w-]+)+(\/[a-z\d._-]+)+$/.test(registry)) {
    throw new Error(`--registry must be HOST/PATH, such as 127.0.0.1:5000/try, not "${registry}".`);
  }
  if (step === "image") return publishImage(registry);
  // The images come first, so that the chart never refers to a missing one.
  combineImages(registry, architectures.split(","));
  publishChart({ registry, workDirectory });
}
