import { expect, test } from "vitest";
import { products } from "../src/products.ts";
import { apiReport } from "./api-report.ts";

// docs/reference/stability.md says which changes need a new major version.
test.for(products)("the API of $name matches its report", { timeout: 180_000 }, async (product) => {
  await expect(await apiReport(product)).toMatchFileSnapshot(`../api/${product.directory}.txt`);
});
