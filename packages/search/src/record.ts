export type Side = "key" | "value";

/** A record whose parts are decoded when they are asked for. */
export interface InspectedRecord {
  readonly partition: number;
  readonly view: Readonly<Record<Side, Uint8Array | null> & Record<"offset" | "timestamp", number>>;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
  field(side: Side): { readonly format: string; readonly text: string } | null;
}
