import { defineConfig } from "vitest/config";
import configure from "./vitest.config.ts";

/** A test that is named by its file runs, whichever suite it belongs to. */
const namesFile = process.argv.some((argument) => /\.test\b/u.test(argument));

// "test" is Vitest's mode unless `--mode` gives another.
export default defineConfig((env) => configure(env.mode === "test" && !namesFile ? { ...env, mode: "quick" } : env));
