import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { createAssetRoutes } from "../src/assets/routes.ts";

const routes = createAssetRoutes();
const get = async (path: string) =>
  routes.request(path, { headers: { "Accept-Encoding": "gzip" } });

test("the page and its files are at most 150 kB gzipped, and the files can be cached", async () => {
  const page = await (await get("/ui/")).arrayBuffer();
  const links = [
    ...gunzipSync(page)
      .toString()
      .matchAll(/(?:src|href)="([^"]+)"/g),
  ];
  expect(links).toHaveLength(4);
  let totalBytes = page.byteLength;
  for (const [, path] of links) {
    expect(path).toMatch(/^\/ui\/assets\/\w+-[0-9a-f]{12}\.\w+$/);
    const file = await get(path!);
    expect(file.headers.get("Cache-Control")).toContain("immutable");
    totalBytes += (await file.arrayBuffer()).byteLength;
  }
  expect(totalBytes).toBeLessThan(150_000);
});

test("S40: every view's URL serves the page, with a strict policy", async () => {
  const response = await routes.request("/ui/groups/a%2Fb.js");
  expect(await response.text()).toMatch(/^<!doctype html>/);
  expect(response.headers.get("Cache-Control")).toBe("no-cache");
  const policy = response.headers.get("Content-Security-Policy");
  expect(policy).toMatch(/^default-src 'none'.*frame-ancestors 'none'.*require-trusted-types-for/);
  expect(policy).not.toMatch(/unsafe|\*|data:|https?:|\./);
});

test("a file of another version is not found", async () => {
  expect((await get("/ui/assets/console-000000000000.js")).status).toBe(404);
});
