import { assert, crc32c, joinBytes, utf8Decode, utf8Encode } from "@sordini/base";
import {
  callOptionsFor,
  listAll,
  type ListOptions,
  type ObjectStore,
  ObjectStoreError,
} from "@sordini/object-storage";

const options = callOptionsFor(10_000_000);

/** The promises of `ObjectStore`, by title. Each test needs an empty store. */
export const objectStoreContract: Record<string, (store: ObjectStore) => Promise<void>> = {
  async "an object is the concatenation of its parts, and a put can be repeated"(store) {
    const large = new Uint8Array(1_100_000).map((_, index) => index % 251);
    const small = [utf8Encode("a"), new Uint8Array(), large.subarray(7, 9)];
    for (const parts of [[], small, [large, ...small, large]]) {
      const name = `a/b c+%/${parts.length}`;
      await store.put(name, parts, options);
      await store.put(name, parts, options);
      same(crc32c(await store.get(name, options)), crc32c(joinBytes(parts)));
    }
  },

  async "a range ends at the end of the object"(store) {
    await store.put("digits", [utf8Encode("0123456789")], options);
    for (const position of [0, 3, 9, 10, 50]) {
      for (const length of [0, 1, 4, 10]) {
        const bytes = await store.get("digits", { ...options, range: { position, length } });
        same(utf8Decode(bytes), "0123456789".slice(position, position + length));
      }
    }
  },

  async "a deleted object is missing, and can be deleted again"(store) {
    for (const name of ["a/b/c", "a/d"]) await store.put(name, [utf8Encode("x")], options);
    for (const name of ["a/b/c", "a/b/c", "never/stored"]) {
      await store.delete(name, options);
      const error = await store.get(name, options).catch((cause: unknown) => cause);
      same(error instanceof ObjectStoreError && error.kind, "missing");
    }
    same(await store.list("", options), {
      objects: [{ name: "a/d", sizeBytes: 1 }],
      hasMore: false,
    });
    same(await store.list("a/b/", options), { objects: [], hasMore: false });
  },

  async "a list is sorted, stays below its prefix and continues after any name"(store) {
    const names = ["t/1/a", "t/1/b", "t/1/b.done", "t/10/a", "t/2/a", "t/Z", "t/a"];
    for (const name of ["s", "tt/a", ...names.toReversed()]) await store.put(name, [], options);
    for (const after of ["", "t/1/aa", "t/11/a", ...names]) {
      const { objects } = await store.list("t/", { ...options, after });
      same(
        objects.map(({ name }) => name),
        names.filter((name) => name > after),
      );
    }
  },

  async "a list has pages of any length, and can show only the directories"(store) {
    const names = ["t/1/a", "t/1/b/c", "t/2", "t/3/a"];
    for (const name of names) await store.put(name, [], options);
    same((await store.list("t/", { ...options, limit: 1 })).objects.length, 1);
    await expectListed(store, names, { limit: 1 });
    await expectListed(store, ["t/"], { isShallow: true });
    const listed: string[] = [];
    for await (const { name } of listAll(store, "t/", { isShallow: true })) listed.push(name);
    same(listed, ["t/1/", "t/2", "t/3/"]);
  },
};

/** Checks that `listAll` yields exactly these names, in order. */
export async function expectListed(
  store: ObjectStore,
  names: readonly string[],
  listOptions: ListOptions = {},
): Promise<void> {
  const listed: string[] = [];
  for await (const { name } of listAll(store, "", listOptions)) listed.push(name);
  same(listed, names.toSorted());
}

function same(actual: unknown, expected: unknown): void {
  const [got, wanted] = [JSON.stringify(actual), JSON.stringify(expected)];
  assert(got === wanted, `Expected ${wanted}, but got ${got}`);
}
