import { type Failure, failure, type Millis, quoted } from "@sordini/base";
import type { Repeat } from "@sordini/coordinators/scheduler";
import { Cron } from "croner";

type Time = ReturnType<Cron["nextRun"]>;

/** The method behind the library's `nextRun`, which itself would pass the real clock as `now`. */
interface WithoutClock {
  _nextTarget(after: Time, now: Time): Time;
}

/**
 * Excludes three extensions of the library. A date or a seventh field with years would let the
 * ticks end, and "+" (both the day and the weekday must match) can search for 80 ms.
 */
const syntax = /^(@[a-z]+|([\w*?,/#-]+\s+){4,5}[\w*?,/#-]+)$/;
const lengthMax = 255;

/**
 * Returns the first tick after `afterMs`, or INVALID_CONFIG. It takes about 0.2 ms, and 10 ms for
 * an expression that never matches, so callers yield to the event loop between calls.
 */
export function nextTickOf({ cron, timeZone }: Repeat, afterMs: Millis): Millis | Failure {
  const invalid = (reason: string) =>
    failure("INVALID_CONFIG", `Cannot use the cron expression ${quoted(cron)}: ${reason}`);
  if (Math.max(cron.length, timeZone.length) > lengthMax) {
    return invalid(`it and its time zone may have ${lengthMax} characters each`);
  }
  if (!syntax.test(cron)) {
    return invalid('it needs five standard fields as in "0 7 * * MON", or six with seconds first');
  }
  const badZone = `${quoted(timeZone)} is not an IANA time zone such as "Europe/Berlin"`;
  // The library keeps a large formatter for each spelling of a zone, forever. Lower case and the
  // refusal of offsets such as "+01:07" leave only the few hundred names.
  const timezone = timeZone.toLowerCase();
  if (!/^[a-z]/.test(timezone)) return invalid(badZone);
  try {
    // Without a callback, the library sets no timer.
    const parsed = new Cron(cron, timezone === "utc" ? { utcOffset: 0 } : { timezone });
    // oxlint-disable-next-line no-restricted-globals -- This reads no clock.
    const after = new Date(afterMs);
    const tickMs = (parsed as unknown as WithoutClock)._nextTarget(after, after)?.getTime() ?? -1;
    return tickMs > afterMs ? tickMs : invalid("it matches no future date");
  } catch (error) {
    const { message } = error as Error;
    if (!message.includes("timezone")) return invalid(message.replace("CronPattern: ", ""));
    return invalid(badZone);
  }
}
