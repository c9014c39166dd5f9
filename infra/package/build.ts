import { join } from "node:path";
import { codeRoot } from "#infra/installation.ts";
import { buildPackage } from "./build-package.ts";

/* `npm run build`. npm runs it as `prepack` for `npm pack`, and as `prepare` when it installs from a git URL. */
await buildPackage(join(codeRoot, "dist"));
