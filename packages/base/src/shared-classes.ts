type Class = abstract new (...parameters: never) => object;

/**
 * Makes `instanceof` accept the instances from other copies of these classes. For example, Next.js
 * loads the SDK once for each bundle, so a handler may throw another copy's `NonRetriableError`.
 * The keys identify the classes, because a minifier changes their names.
 */
export function shareAcrossCopies(classes: Readonly<Record<string, Class>>): void {
  for (const [name, type] of Object.entries(classes)) {
    const brand = Symbol.for(`sordini.${name}`);
    Object.defineProperty(type.prototype, brand, { value: true });
    Object.defineProperty(type, Symbol.hasInstance, {
      value(this: Class, value: unknown): boolean {
        // A user's subclass inherits this method, but must not accept its parent's instances.
        if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, value);
        return typeof value === "object" && value !== null && brand in value;
      },
    });
  }
}
