import { slowLinks } from "./slow-links.ts";

/** Limits the bandwidth of links, so that replication traffic queues up (F7). */
export const slow = slowLinks({
  name: "slow",
  description: "limit links between nodes to 16 to 256 KiB/s",
  draw(chance) {
    const kibibytes = chance.between(16, 256);
    return { conditions: { bytesPerSecond: kibibytes * 1024 }, text: `${kibibytes} KiB/s` };
  },
});
