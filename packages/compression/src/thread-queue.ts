import { type Failure, failure } from "@sordini/base";
import type { RecordsQueryResult, OpaqueBatch, RecordsQuery } from "@sordini/records";
import { InspectorThread } from "./inspector-thread.ts";
import { type Job, Lane, type ServedJob } from "./lane.ts";

/** Whose turn is next; a cleaner's two questions are one kind of work. */
const laneNames = ["check", "find", "clean"] as const;
type LaneName = (typeof laneNames)[number];

/**
 * A thread, and what waits for it: one batch at a time, so that what is unpacked never takes more
 * memory than one batch may. Checks, look-ups and cleaners wait in lanes of their own and take
 * turns.
 */
export class ThreadQueue {
  readonly #thread: InspectorThread;
  readonly #lanes = { check: new Lane(), find: new Lane(), clean: new Lane() };
  #isBusy = false;
  #last: LaneName = "clean";

  /** MESSAGE_TOO_LARGE for what unpacks to more than `bytesMax`. */
  constructor(bytesMax: number) {
    this.#thread = new InspectorThread({ bytesMax });
  }

  /** Not a promise: the caller asks too much at a time. */
  ask<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    question: Q,
    caller: string,
  ): Failure | Promise<RecordsQueryResult<Q>> {
    const lane = this.#lanes[laneOf(question)];
    if (!lane.hasRoom(caller)) return overrun();
    return new Promise((resolve) => {
      lane.push(caller, { batch, question, answer: resolve as Job["answer"] });
      this.#work();
    });
  }

  close(): Promise<void> {
    return this.#thread.close();
  }

  #work(): void {
    if (this.#isBusy) return;
    const job = this.#nextJob();
    if (job === undefined) return;
    this.#isBusy = true;
    this.#last = laneOf(job.question);
    const startMs = performance.now();
    void this.#thread.ask(job.batch, job.question).then((result) => {
      this.#isBusy = false;
      job.charge(performance.now() - startMs);
      job.answer(result);
      this.#work();
    });
  }

  #nextJob(): ServedJob | undefined {
    const last = laneNames.indexOf(this.#last);
    for (let i = 1; i <= laneNames.length; i++) {
      const name = laneNames[(last + i) % laneNames.length] as LaneName;
      const job = this.#lanes[name].shift();
      if (job !== undefined) return job;
    }
    return undefined;
  }
}

function laneOf({ kind }: RecordsQuery): LaneName {
  if (kind === "content") return "check";
  return kind === "keys" || kind === "keep" ? "clean" : kind;
}

function overrun(): Failure {
  const what = "too many large batches wait to be looked into; send less at a time";
  return failure("THROTTLING_QUOTA_EXCEEDED", what);
}
