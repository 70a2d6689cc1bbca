// Real time and real randomness would make a run impossible to reproduce. These functions throw
// during a simulation, so that any use is caught immediately.

/** The forbidden globals, each with the object that holds it. */
const forbidden: readonly { readonly owner: object; readonly name: string }[] = [
  { owner: globalThis, name: "Date" },
  { owner: globalThis, name: "setTimeout" },
  { owner: globalThis, name: "setInterval" },
  { owner: globalThis, name: "setImmediate" },
  { owner: globalThis, name: "queueMicrotask" },
  { owner: Math, name: "random" },
  { owner: performance, name: "now" },
  { owner: process, name: "hrtime" },
  { owner: AbortSignal, name: "timeout" },
  { owner: crypto, name: "randomUUID" },
  { owner: crypto, name: "getRandomValues" },
];

/** Runs `action` while real time and real randomness throw. Calls must not be nested. */
export async function withoutRealWorld<T>(action: () => Promise<T>): Promise<T> {
  const before = forbidden.map(({ owner, name }) => Object.getOwnPropertyDescriptor(owner, name));
  for (const { owner, name } of forbidden) {
    function refuse(): never {
      throw new Error(`${name} is not deterministic: use the Clock, Timers or Rng port instead`);
    }
    const traps = { apply: refuse, construct: refuse, get: refuse };
    const value = name === "Date" ? withoutClock(Date, refuse) : new Proxy(refuse, traps);
    Object.defineProperty(owner, name, { value, configurable: true, writable: true });
  }
  try {
    return await action();
  } finally {
    for (const [i, { owner, name }] of forbidden.entries()) {
      const descriptor = before[i];
      if (descriptor === undefined) Reflect.deleteProperty(owner, name);
      else Object.defineProperty(owner, name, descriptor);
    }
  }
}

/** Allows only calculations with given times, which cron expressions need. */
function withoutClock(real: DateConstructor, refuse: () => never): DateConstructor {
  return new Proxy(real, {
    apply: refuse,
    construct: (_, [time, ...rest]) =>
      typeof time === "number" && rest.length === 0 ? new real(time) : refuse(),
    get: (_, key): unknown =>
      key === "now" || key === "parse" ? refuse() : Reflect.get(real, key),
  });
}
