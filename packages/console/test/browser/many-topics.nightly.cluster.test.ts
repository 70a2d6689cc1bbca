import { expect, test } from "vitest";
import { describeConsole } from "./harness.ts";
import { measureCpu } from "./measure.ts";

const topicCount = 5000;

/** Scrolls by three rows in each frame, and resolves to the duration of each frame. */
const scrollScript = `(async () => {
  const scroller = document.querySelector(".table-scroller");
  const durations = [];
  for (let frame = 0, last = await new Promise(requestAnimationFrame); frame < 200; frame++) {
    scroller.scrollTop += 120;
    const now = await new Promise(requestAnimationFrame);
    durations.push(now - last);
    last = now;
  }
  return durations.sort((a, b) => a - b);
})()`;

/** Resolves to the time since the start of the navigation at which a selector first matches. */
const timeOf = (selector: string) => `(async () => {
  while (!document.querySelector("${selector}")) await new Promise(requestAnimationFrame);
  return Math.round(performance.now());
})()`;

describeConsole("the console of a cluster with 5,000 topics", {}, (fixture) => {
  // The times depend on the machine, so the test reports them and asserts only what causes them.
  test("the list shows names before summaries, and renders only the visible rows", async () => {
    const names = Array.from({ length: topicCount }, (_, index) => `topic-${10_000 + index}`);
    for (let first = 0; first < topicCount; first += 500) {
      const topics = names.slice(first, first + 500).map((name) => ({ name, partitions: 1 }));
      await fixture.client.admin().createTopics(topics);
    }
    const page = await fixture.open("/ui/topics");
    await page.getByText("Online").first().waitFor();

    const times = [];
    for (let load = 0; load < 5; load++) {
      await page.reload({ waitUntil: "commit" });
      const namesMs = await page.evaluate<number>(timeOf("tbody a"));
      times.push(`${namesMs}/${await page.evaluate<number>(timeOf("tbody .badge"))}`);
    }
    const readCpuMs = await measureCpu(page);
    const frames = await page.evaluate<number[]>(scrollScript);
    const cpuPerFrameMs = ((await readCpuMs()) / frames.length).toFixed(1);
    const [median, slow] = [frames[100], frames[190]].map((ms) => ms?.toFixed(1));
    process.stderr.write(`Names/summaries after ${times.join(", ")} ms. `);
    process.stderr.write(`A frame while scrolling: ${median} ms (median), ${slow} ms (p95), `);
    process.stderr.write(`with ${cpuPerFrameMs} ms of CPU time on the page's main thread.\n`);

    await page.route("**/topics.summaries", () => undefined);
    await page.reload();
    await page.getByText("5,000 in total").waitFor();
    expect(await page.getByRole("row").count()).toBeLessThan(100);
    await page.evaluate("document.querySelector('.table-scroller').scrollTop = 1e9");
    await page.getByRole("link", { name: names.at(-1)! }).waitFor();
  });
});
