/** Runs `work`, and returns its error message, or null if it succeeded. */
export async function errorMessageOf(work: () => Promise<void>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}
