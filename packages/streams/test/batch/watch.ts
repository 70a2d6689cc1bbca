import { onTestFinished } from "vitest";

/**
 * Reports each result of a method or a getter until the test ends. A spy of Vitest would also keep
 * millions of calls in memory.
 */
export function watch<T extends object>(
  prototype: T,
  name: keyof T,
  onResult: (result: never, instance: T) => void,
): void {
  const original = Object.getOwnPropertyDescriptor(prototype, name) as PropertyDescriptor;
  const field = "get" in original ? "get" : "value";
  const call = original[field] as (...parameters: unknown[]) => never;
  function watched(this: T, ...parameters: unknown[]): unknown {
    const result = call.apply(this, parameters);
    onResult(result, this);
    return result;
  }
  Object.defineProperty(prototype, name, { [field]: watched });
  onTestFinished(() => void Object.defineProperty(prototype, name, original));
}
