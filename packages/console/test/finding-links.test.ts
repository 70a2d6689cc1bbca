import { type FindingCode, scopeOf, severities } from "@sordini/model/health";
import type { FindingSubject } from "@sordini/client";
import { expect, test } from "vitest";
import { linksOf } from "../src/ui/pages/overview/finding-links.ts";
import { matchPath } from "../src/ui/routing/links.ts";

function hrefsOf(code: FindingCode, subjects: FindingSubject[], count = subjects.length) {
  const texts = { message: "", advice: "", examples: subjects.map(({ name }) => name) };
  const finding = { code, severity: severities[code], scope: scopeOf(code), count, subjects };
  return linksOf({ ...finding, ...texts }).map(({ href }) => href);
}

test("a finding that names nothing, as from an older broker, leads to one view", () => {
  for (const code of Object.keys(severities) as FindingCode[]) {
    const views = hrefsOf(code, [], 1).map((href) => matchPath(href.split("?")[0]!));
    expect({ code, views }).toMatchObject({ code, views: [{ view: expect.any(String) }] });
  }
});

test.each([
  ["disk-full", "broker", "2", ["/ui/cluster/brokers/2"]],
  ["partitions-offline", "topic", "orders", ["/ui/topics/orders/partitions"]],
  ["unread-records-deleted", "topic", "orders", ["/ui/topics/orders/groups"]],
  ["jobs-lost", "queue", "a/b", ["/ui/queues/a%2Fb"]],
  ["apps-crashed", "app", "site", ["/ui/apps/site"]],
  ["brokers-draining", "broker", "2", ["/ui/cluster/moves", "/ui/cluster/brokers/2"]],
] as const)("%s leads to its %s", (...[code, kind, name, expected]) => {
  expect(hrefsOf(code, [{ kind, name }])).toEqual(expected);
});

test("a finding that cannot name everything also leads to the list", () => {
  const hrefs = hrefsOf("apps-crashed", [{ kind: "app", name: "site" }], 9);
  expect(hrefs).toEqual(["/ui/apps", "/ui/apps/site"]);
});
