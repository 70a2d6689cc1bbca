import { slowLinks } from "./slow-links.ts";

/** Adds up to 200 ms of latency in each direction (F7). */
export const latency = slowLinks({
  name: "latency",
  description: "add 10 to 200 ms of latency to links between nodes",
  draw(chance) {
    const delayMs = chance.between(10, 200);
    return { conditions: { delayMs }, text: `${delayMs} ms of extra latency` };
  },
});
