import type { ClusterView } from "../controller/cluster-view.ts";

/** The effective settings of a coordinator, cached until a dynamic config changes. */
export class SettingsCache<Settings> {
  readonly #view: ClusterView;
  readonly #read: (view: ClusterView) => Settings;
  #configs: ClusterView["image"]["configs"] | null = null;
  #settings: Settings | null = null;

  constructor(view: ClusterView, read: (view: ClusterView) => Settings) {
    this.#view = view;
    this.#read = read;
  }

  get current(): Settings {
    const { configs } = this.#view.image;
    if (this.#settings === null || this.#configs !== configs) {
      this.#configs = configs;
      this.#settings = this.#read(this.#view);
    }
    return this.#settings;
  }
}
