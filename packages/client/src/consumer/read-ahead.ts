import { partitionFetchBytesMax } from "../limits.ts";

/** Decides how far one partition is fetched ahead of the application. Sizes are as stored. */
export class ReadAhead {
  unreadBytes = 0;
  /** There is no limit until the buffer stalls. It then doubles with each chunk read promptly. */
  limitBytes = Infinity;
  /** The largest batch of the latest response, or an estimate. Zero means that it is unknown. */
  batchBytes = 0;
  /** Whether the application still has records of the partition, and takes no further batch. */
  isBusy = false;
  /** Whether the application has received records since the partition's buffer was last empty. */
  wasServed = false;

  /** A request allows a whole batch, because a broker would otherwise omit or truncate it. */
  get requestBytes(): number {
    const bytes = Math.max(Math.ceil(this.limitBytes / 2), this.batchBytes);
    return Math.min(bytes, partitionFetchBytesMax);
  }

  /** Whether the application would take a batch, but none is buffered. */
  get isStarved(): boolean {
    return this.unreadBytes === 0 && !this.isBusy;
  }

  get wantsFetch(): boolean {
    return this.isStarved || this.unreadBytes + this.requestBytes <= this.limitBytes;
  }

  /** Whether the partition holds more than its limit and more than the batch that is read next. */
  get hasExcess(): boolean {
    return this.unreadBytes > Math.max(this.limitBytes, this.isBusy ? 0 : 2 * this.batchBytes);
  }
}
