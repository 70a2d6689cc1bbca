import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { buildProduct } from "./build.ts";
import { type Product, products } from "./products.ts";

/** What `npm publish` would upload. */
export interface Tarball {
  readonly product: Product;
  readonly path: string;
  readonly bytes: number;
  readonly unpackedBytes: number;
  readonly files: readonly string[];
}

interface PackReport {
  readonly filename: string;
  readonly size: number;
  readonly unpackedSize: number;
  readonly files: readonly { readonly path: string }[];
}

/** Builds every product into a folder of its own in `output`, and packs it beside that folder. */
export async function buildTarballs(output: string): Promise<Tarball[]> {
  for (const product of products) await buildProduct(product, join(output, product.folder));
  const args = ["pack", "--json", ...products.map(({ folder }) => `./${folder}`)];
  const json = execFileSync("npm", args, { cwd: output, encoding: "utf8" });
  const reports = Object.values(JSON.parse(json) as Record<string, PackReport>);
  return reports.map(({ filename, size, unpackedSize, files }, index) => ({
    product: products[index] as Product,
    path: join(output, filename),
    bytes: size,
    unpackedBytes: unpackedSize,
    files: files.map(({ path }) => path),
  }));
}
