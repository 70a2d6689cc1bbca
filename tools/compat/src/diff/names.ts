import { randomBytes } from "node:crypto";

const uniquePrefix = /diff-[0-9a-f]{8}-\d{4}-/g;

/**
 * Creates the topic and group names of one scenario. They are unique, so scenarios can share a
 * node, and they sort in the order of their creation.
 */
export class Names {
  readonly #prefix = `diff-${randomBytes(4).toString("hex")}-`;
  #count = 0;

  /** Returns a new name, which recordings show as `alias`. */
  create(alias: string): string {
    this.#count += 1;
    return `${this.#prefix}${String(this.#count).padStart(4, "0")}-${alias}`;
  }

  /** True if this scenario created the name. */
  owns(name: string): boolean {
    return name.startsWith(this.#prefix);
  }
}

/** Replaces every name that `Names.create` returned with its alias. */
export function withAliases(text: string): string {
  return text.replaceAll(uniquePrefix, "");
}
