import { failure } from "@sordini/base";
import { expect, test } from "vitest";
import { listJobs } from "../src/job-operations.ts";

test("dead jobs are not listed without Read on the topic that has their letters", async () => {
  const denial = failure("TOPIC_AUTHORIZATION_FAILED", "Not allowed");
  const check = (_: string, { name }: { name: string }) => (name === "secret" ? denial : null);
  const query = { groupId: "g", topic: "jobs", state: "dead", limit: 9, cursor: null, id: null };
  const { request } = listJobs.authorize(query as never, { check } as never) as { request: never };
  const list = (...topics: string[]) => {
    const page = { jobs: topics.map((topic) => ({ id: `dead:0:${topic}:0:0` })), cursor: null };
    return listJobs.handle(request, { core: { jobs: { list: async () => page } } } as never);
  };
  expect(await list("open")).toMatchObject({ jobs: [{}] });
  expect(await list("open", "secret")).toBe(denial);
});
