import type { Millis } from "@sordini/base";

/** The high watermark waits for a follower outside the ISR if it lags by at most this much. */
export const awaitedLagMsMax: Millis = 500;
