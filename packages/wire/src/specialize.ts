/**
 * Compiles the JavaScript expression `source`, which refers to the properties of `scope` by name.
 * Returns null if the runtime forbids generating code. `source` must contain no untrusted data.
 *
 * V8 optimizes each place in the code for the objects that it has seen there. One function that
 * serves all structs has seen hundreds of shapes, and is several times slower than a copy for each.
 */
export function specialized(source: string, scope: Readonly<Record<string, unknown>>): unknown {
  try {
    // oxlint-disable-next-line no-new-func, typescript/no-implied-eval
    const create = new Function(...Object.keys(scope), `return ${source}`);
    return Reflect.apply(create, null, Object.values(scope));
  } catch (error) {
    if ((error as Error).name === "EvalError") return null;
    throw error;
  }
}
