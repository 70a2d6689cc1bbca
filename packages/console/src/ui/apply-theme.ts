// This script is bundled separately and runs before the first paint, so the theme never flashes.

import { readStoredTheme } from "./stored-theme.ts";

document.documentElement.dataset["theme"] = readStoredTheme();
