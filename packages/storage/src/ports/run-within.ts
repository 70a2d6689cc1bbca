import type { Budget } from "@sordini/base";

/**
 * Runs `job` as one unit of `budget`, which therefore limits the number of concurrent jobs. Jobs
 * start in the order of their calls. Settles as the job does.
 */
export async function runWithin<T>(budget: Budget<null>, job: () => Promise<T>): Promise<T> {
  if (budget.hasCapacity(null)) budget.acquire(null, 1);
  else {
    await new Promise<void>((resolve) => {
      budget.onceAvailable(null, () => {
        budget.acquire(null, 1);
        resolve();
      });
    });
  }
  try {
    return await job();
  } finally {
    budget.release(null, 1);
  }
}
