// A pure computation that may be too long for one event-loop tick is written as a generator. Its
// caller decides whether to pause at each `yield`.

/** A computation that yields wherever it can be paused, and finally returns its result. */
export type Steps<T> = Generator<undefined, T, undefined>;

/** Runs all steps without pausing, and returns the result. */
export function runToCompletion<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
