import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdtempDisposableSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { json } from "node:stream/consumers";
import { createGunzip } from "node:zlib";
import { npmCommand } from "@sordini/platform";
import { expect, inject, test } from "vitest";
import { readManifest, root } from "../src/checkout.ts";
import { client, nativeModules, type Product, products, sordini } from "../src/products.ts";
import { buildStandalone } from "../src/standalone.ts";

const builtOf = (product: Product) => join(dirname(inject("tarballs")[0]!.path), product.directory);
const readSbom = (directory: string) => readFileSync(join(directory, "sbom.cdx.json"), "utf8");
const namesOf = (ids: string[]) => ids.map((id) => id.slice(0, id.lastIndexOf("@")));

/** Returns NAME@VERSION for each component, from the package URL that scanners read. */
function listedIn(directory: string): string[] {
  const { components } = JSON.parse(readSbom(directory)) as { components: { purl: string }[] };
  return components.map(({ purl }) => decodeURIComponent(purl).replace("pkg:npm/", ""));
}

function idOf(directory: string): string {
  const { name, version } = readManifest(directory);
  return `${name}@${version}`;
}

test.each(products)("$name lists every library that its source maps name", (product) => {
  const built = builtOf(product);
  const libraries = globSync("lib/*.js.map", { cwd: built })
    .map((file) => JSON.parse(readFileSync(join(built, file), "utf8")) as { sources: string[] })
    .flatMap(({ sources }) => sources)
    .flatMap((path) => /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(path)?.[0] ?? []);
  expect(libraries).not.toEqual([]);
  const ids = [...new Set(libraries)].map((path) => idOf(join(root, path)));
  expect(listedIn(built)).toEqual(expect.arrayContaining(ids));
});

test.each(products)("the bill of materials of $name names no registry and no path", (product) => {
  const text = readSbom(builtOf(product));
  expect(text.match(/\w+:\/\/[^/]+|node_modules|_url=/g)).toEqual(["http://cyclonedx.org"]);
});

test("the server lists the console's browser code, and libraries that the bundler misses", () => {
  const names = ["preact", "uplot", "@dagrejs/dagre", "@dagrejs/graphlib", "node-gyp-build"];
  expect(namesOf(listedIn(builtOf(sordini)))).toEqual(expect.arrayContaining(names));
});

test("dependencies that are not bundled are not listed", () => {
  expect(namesOf(listedIn(builtOf(sordini)))).not.toContain("rolldown");
  expect(namesOf(listedIn(builtOf(client)))).not.toContain("@bufbuild/protobuf");
});

test("the image also lists its native modules", async () => {
  using image = mkdtempDisposableSync(join(tmpdir(), "sordini-sbom-"));
  await buildStandalone(image.path);
  const manifests = globSync("node_modules/{*,@*/*}/package.json", { cwd: image.path });
  const copied = manifests.map((path) => idOf(join(image.path, dirname(path))));
  expect(namesOf(copied)).toEqual(expect.arrayContaining(nativeModules));
  expect(listedIn(image.path).sort()).toEqual([...listedIn(builtOf(sordini)), ...copied].sort());
});

test("the audit asks the registry about every library that ships", async () => {
  const requests: Promise<unknown>[] = [];
  await using registry = createServer((request, response) => {
    requests.push(json(request.pipe(createGunzip())).finally(() => response.end("{}")));
  }).listen(0, "127.0.0.1");
  await once(registry, "listening");
  const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
  const flags = [`--registry=${url}`, "--noproxy=127.0.0.1", "--no-update-notifier"];
  const command = npmCommand(["run", "task", "audit", "--", ...flags]);
  const audit = spawn(...command, { cwd: root, stdio: ["ignore", "ignore", "inherit"] });
  expect(await once(audit, "exit")).toEqual([0, null]);
  const audited = Object.entries((await requests[0]) as Record<string, string[]>).flatMap(
    ([name, versions]) => versions.map((version) => `${name}@${version}`),
  );
  const bundled = products.map(builtOf).flatMap(listedIn);
  expect(bundled.filter((id) => !audited.includes(id))).toEqual([]);
  expect(namesOf(audited)).toEqual(expect.arrayContaining(nativeModules));
});
