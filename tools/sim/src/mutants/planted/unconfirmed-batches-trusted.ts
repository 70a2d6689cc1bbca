import type { Mutant } from "../mutant.ts";

export default {
  name: "unconfirmed-batches-trusted",
  what: "Repairs trust valid batches that the CRC of their block does not confirm.",
  focus: { shape: { durability: "fsync" }, faults: ["misdirected write"], intervalMs: 100 },
  breaks: ["I77"],
  edits: [
    {
      file: "packages/storage/src/log/block-scan.ts",
      fragment: "crcs.includes(to.crc)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
