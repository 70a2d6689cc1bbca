/** The fields of a `.cpuprofile` file that are needed here. Times are in microseconds. */
export interface CpuProfile {
  readonly nodes: readonly ProfileNode[];
  readonly startTime: number;
  /** The id of the node that was running at each sample. */
  readonly samples: readonly number[];
  /** The time from the previous sample to each sample. */
  readonly timeDeltas: readonly number[];
}

interface ProfileNode {
  readonly id: number;
  readonly callFrame: CallFrame;
  readonly children?: readonly number[];
}

interface CallFrame {
  readonly functionName: string;
  readonly url: string;
}

/** An interval on the monotonic clock, which all processes of a machine share. */
export interface Interval {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface SampleCounts {
  /** The samples in which the thread was not idle. */
  readonly busy: number;
  /** The samples in authorization code, or in anything that it calls. */
  readonly authorization: number;
}

const authorizationFiles = /\/requests\/(acl-)?authorizer\.ts$|\/metadata\/src\/acls\//;

/** Counts the samples of a broker's profile that were taken during `interval`. */
export function countSamples(profile: CpuProfile, interval: Interval): SampleCounts {
  const nodes = new Map(profile.nodes.map((node) => [node.id, node]));
  const authorizing = new Set(profile.nodes.filter(isAuthorization).map(({ id }) => id));
  // The iteration also visits the ids that it adds, and so reaches all descendants.
  for (const id of authorizing) {
    for (const child of nodes.get(id)?.children ?? []) authorizing.add(child);
  }
  const counts = { busy: 0, authorization: 0 };
  let atUs = profile.startTime;
  for (const [index, id] of profile.samples.entries()) {
    atUs += profile.timeDeltas[index] ?? 0;
    if (atUs < interval.fromUs || atUs > interval.toUs) continue;
    if (nodes.get(id)?.callFrame.functionName !== "(idle)") counts.busy++;
    if (authorizing.has(id)) counts.authorization++;
  }
  return counts;
}

/** Each operation of the request pipeline has its rule in a method named `authorize`. */
function isAuthorization({ callFrame: { functionName, url } }: ProfileNode): boolean {
  return functionName === "authorize" || authorizationFiles.test(url);
}
