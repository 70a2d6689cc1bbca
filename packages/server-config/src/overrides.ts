// The CLI imports this module before it becomes a server, so it must not load other modules.

/** Returns the overrides for the flags `--override` and `--brokers`. */
export function overridesOf(flags: {
  readonly override?: readonly string[] | undefined;
  readonly brokers?: string | number | undefined;
}): readonly string[] {
  const { override = [], brokers } = flags;
  return brokers === undefined ? override : [...override, `sordini.broker.count=${brokers}`];
}
