import { redrive } from "@sordini/client";
import { WindowJobs } from "@sordini/replication";
import { expect, test, vi } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { threeBrokers, withQueue } from "./job-cluster.ts";

const failed = { topic: "failed" };

test("after a purge, a redrive still skips the jobs that were retried or removed", () =>
  withQueue({}, async ({ sdk, admin, queue, add, work }) => {
    await add("bad-fixed", "bad-removed", "bad-again", "bad-kept");
    await work();
    const { jobs } = await queue.list("dead");
    await queue.retry(jobs[0]!);
    await queue.remove(jobs[1]!);
    await work({ isFixed: true });
    await queue.retry(jobs[2]!);
    await work();
    await admin.resetQueue("g", { to: "latest" });
    await redrive(sdk, failed);
    expect(await work({ isFixed: true })).toEqual(["bad-again#1", "bad-kept#1"]);
  }));

test("a retry during a redrive waits for it, so that the job runs once", () =>
  withQueue({}, async ({ sdk, process, queue, add, work }) => {
    await add("bad-1", "bad-2");
    await work();
    const { jobs } = await queue.list("dead");
    let retried: Promise<boolean> | undefined;
    const onRecord = ({ offset }: { offset: number }) =>
      offset === 1 && Promise.race([(retried ??= queue.retry(jobs[1]!)), process.sleep(2_000)]);
    await redrive(sdk, { ...failed, onRecord });
    expect(await retried).toBe(false);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1", "bad-2#1"]);
  }));

test("a job stays dead if a redrive passes its letter but has no copy to send", () =>
  withQueue({}, async ({ sdk, admin, queue, add, until }) => {
    let starts = 0;
    const handle = async () => {
      if (++starts > 1) return;
      const key = "errors.deadletterqueue.copy.record.enable";
      await admin.alterConfigs([{ resource: { type: "group", name: "g" }, key, value: "false" }]);
      throw new Error("Once");
    };
    void queue.run(handle, { deadLetter: "failed", retry: { attempts: 1 } });
    await add("a");
    await until(async () => (await queue.list("dead")).jobs[0]?.isOmitted === true);
    expect(await redrive(sdk, failed)).toMatchObject({ destinations: [], skipped: 1 });
    const { jobs } = await queue.list("dead");
    expect(jobs).toHaveLength(1);
    expect(await queue.retry(jobs[0]!)).toBe(true);
    await until(() => starts === 2);
  }));

test.each(["retry", "remove", "redrive"] as const)(
  "a copy whose retry was cut short by a failover is appended once, also after a %s",
  (next) =>
    withQueue({ shape: threeBrokers }, async (fixture) => {
      const { cluster, sdk, admin, queue, add, work, values, leader, until } = fixture;
      await add("bad-1");
      await work();
      const job = (await queue.list("dead")).jobs[0]!;
      await admin.deleteRecords([{ topic: "jobs", partition: 0, beforeOffset: 1 }]);
      const operator = cluster.newClient();
      // The copy has committed when the leader marks the job as handled.
      using crash = vi.spyOn(WindowJobs.prototype, "onHandled").mockImplementationOnce(() => {
        leader().kill();
        operator.kill();
      });
      const client = createSdk(cluster, operator, { worksWithKafka: true });
      void client.queue("jobs", { group: "g" }).retry(job);
      await until(() => crash.mock.calls.length > 0);
      if (next === "redrive") await redrive(sdk, failed);
      else if (next === "retry") await queue.retry(job);
      else expect(await queue.remove(job)).toBe(false);
      expect(await values("dead")).toEqual([]);
      expect(await values("ready")).toEqual(["bad-1"]);
    }),
);

test("a recreated dead-letter topic has only its own jobs, and a redrive sends them", () =>
  withQueue({}, async ({ sdk, admin, queue, add, work, values }) => {
    await add("bad-1", "bad-2");
    await work();
    await queue.remove((await queue.list("dead")).jobs[0]!);
    await redrive(sdk, failed);
    await work();
    await admin.deleteTopics(["failed"]);
    await add("bad-3");
    await work();
    expect(await values("dead")).toEqual(["bad-3"]);
    expect(await queue.counts()).toMatchObject({ dead: 1 });
    await redrive(sdk, failed);
    expect(await values("ready")).toEqual(["bad-3"]);
  }));
