import { type ErrorCode, SordiniError } from "../errors.ts";

/** Resolves to null if the request fails with this code. */
export async function nullOn<Result>(
  code: ErrorCode,
  request: Promise<Result>,
): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof SordiniError && error.code === code) return null;
    throw error;
  }
}

/** Resolves to null if the registry, or a proxy before it, refuses the request. */
export async function unlessRefused<Result>(request: Promise<Result>): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof SordiniError && !error.retriable) return null;
    throw error;
  }
}
