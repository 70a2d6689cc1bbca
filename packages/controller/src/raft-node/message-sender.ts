import type { LogId, Message, Outgoing, Send, SnapshotChunkHeader, Voter } from "@sordini/raft";
import { appendBytesMax } from "../limits.ts";
import { fillAppend } from "./append-split.ts";
import type { DiskQueue } from "./disk-queue.ts";
import type { EntryLog } from "./entry-log.ts";
import { encodeMessage } from "./raft-codec.ts";
import type { RaftStore } from "../raft-store/raft-store.ts";

export interface MessageSenderOptions {
  /** See `RaftNodeOptions.send`. */
  readonly send: (to: Voter, message: Uint8Array) => void;
  readonly entries: EntryLog;
  readonly disk: DiskQueue;
  readonly store: RaftStore;
  readonly isStopped: () => boolean;
  /** Called if the snapshot file cannot be read. */
  readonly onFailure: (error: unknown) => void;
}

/** Sends one message whose entries have already been read from the log. */
type Transmission = () => void;

/**
 * Fills the Raft core's messages with entries or with chunks of the snapshot, and sends each after
 * the write that it depends on.
 */
export class MessageSender {
  readonly #options: MessageSenderOptions;
  /** The snapshot file that is being sent. */
  #snapshot: { readonly id: LogId; readonly file: Uint8Array } | null = null;

  constructor(options: MessageSenderOptions) {
    this.#options = options;
  }

  /** Reads the entries now, because the log may be truncated while the message waits for a sync. */
  dispatch({ to, after, message }: Send): void {
    this.#options.disk.sendAfter(after, this.#prepare(to, message));
  }

  /** Sends a message that depends on no write. */
  transmit(to: Voter, message: Message): void {
    this.#options.send(to, encodeMessage({ to, message }));
  }

  #prepare(to: Voter, message: Outgoing): Transmission {
    if (message.kind === "snapshotChunk") return () => this.#sendChunk(to, message);
    if (message.kind !== "append") return () => this.transmit(to, message);
    const entries = message.range === null ? [] : this.#options.entries.range(message.range);
    const appends = fillAppend(message, entries);
    return () => {
      for (const append of appends) this.transmit(to, append);
    };
  }

  /** If the chunk cannot be sent, the core requests it again after a timeout. */
  #sendChunk(to: Voter, header: SnapshotChunkHeader): void {
    const { snapshot, position } = header;
    const file = this.#snapshot?.id.index === snapshot.index ? this.#snapshot.file : null;
    if (file === null) {
      this.#loadSnapshot(snapshot, () => this.#sendChunk(to, header));
      return;
    }
    const bytes = file.subarray(position, position + appendBytesMax);
    const done = position + bytes.length >= file.length;
    this.transmit(to, { ...header, bytes, done });
    if (done) this.#snapshot = null;
  }

  #loadSnapshot(id: LogId, whenLoaded: () => void): void {
    this.#options.store.readSnapshotFile(id).then((file) => {
      if (this.#options.isStopped() || file === null) return;
      this.#snapshot = { id, file };
      whenLoaded();
    }, this.#options.onFailure);
  }
}
