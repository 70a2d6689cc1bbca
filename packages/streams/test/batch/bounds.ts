// The bounds in the code that the test driver runs. `bounds.test.ts` keeps the lists complete.

/** Each of these changes how records are processed. `bounds.nightly.test.ts` reaches them. */
export const reachedBounds = [
  "countedNodesMax",
  "defaultScanLimit",
  "entriesPerPage",
  "followedSinksMax",
  "heldBytesMax",
  "leadMin",
  "periodVersionsMin",
  "pinsMax",
  "recordsAheadMax",
  "samplesMax",
  "textLengthMax",
] as const;

export type Bound = (typeof reachedBounds)[number];

/** The bounds that no amount of valid input reaches, or that cannot affect its results. */
export const otherBounds = {
  "It refuses a topology or a record.": [
    "conventionsMax",
    "depthMax",
    "topicNameLengthMax",
    "windowsPerRecordMax",
  ],
  "It depends on a clock, which the driver lacks.": [
    "behindMsMin",
    "clockSkewMsMax",
    "historyLengthMax",
    "marksMax",
    "refusalAgeMax",
  ],
  "Only an instance on a cluster applies it.": ["deleteRetentionMsMin", "noteLengthMax"],
  "It limits only a query's search for misplaced keys.": ["seenKeysMax"],
};
