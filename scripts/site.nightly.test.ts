// Builds the documentation site, and uses it in Chromium, which must be on PATH.

import { execFile, execFileSync } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { chromium, type Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { root } from "./docs/pages.ts";

let page: Page;

beforeAll(async () => {
  const find = "command -v chromium || command -v chromium-browser || command -v google-chrome";
  const executablePath = execFileSync("sh", ["-c", find], { encoding: "utf8" }).trim();
  const env = { ...process.env, NODE_ENV: "production" };
  await promisify(execFile)("npm", ["run", "task", "docs:build"], { cwd: root, env });

  const browser = await chromium.launch({ executablePath });
  page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(120_000);
  await page.route("**", (route) => {
    const file = new URL(route.request().url()).pathname.replace(/\/$/, "/index.html");
    return route.fulfill({ path: join(root, ".sordini", "site", file) });
  });
  await page.goto("http://localhost/");
  return () => browser.close();
}, 900_000);

test.each([
  ["retry", "/sdk/dead-letters"],
  ["outbox", "/integrations/postgres"],
  ["rate limit", "/sdk/queues"],
  ["MSK", "/sdk/hosted"],
  ["postgres", "/integrations/postgres"],
  ["queue", "/sdk/queues"],
  ["backup", "/operations/backup"],
  ["dead letter", "/sdk/dead-letters"],
])("a search for %j finds %s first", async (query, route) => {
  const input = page.getByLabel("SearchPanelInput");
  // The button does nothing until the page's scripts have started.
  while (!(await input.isVisible())) await page.locator(".rp-search-button").dispatchEvent("click");
  await input.fill(query);
  await page.locator(".rp-suggest-item__mark", { hasText: query }).first().waitFor();

  const link = await page.locator(".rp-suggest-item__link").first().getAttribute("href");
  expect(link?.replace(/[.#].*/, "")).toBe(route);
});
