/** A map that forgets its oldest entry when it is full. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #sizeMax: number;
  readonly #mayForget: (value: Value) => boolean;

  /** An entry for which `mayForget` returns false stays, even if the map exceeds `sizeMax`. */
  constructor(sizeMax: number, mayForget: (value: Value) => boolean = () => true) {
    super();
    this.#sizeMax = sizeMax;
    this.#mayForget = mayForget;
  }

  override set(key: Key, value: Value): this {
    super.set(key, value);
    if (this.size <= this.#sizeMax) return this;
    for (const [oldKey, oldValue] of this) {
      if (oldKey !== key && this.#mayForget(oldValue)) this.delete(oldKey);
      if (this.size <= this.#sizeMax) break;
    }
    return this;
  }
}
