// @module-tag long

import { inspectPages } from "./support/inspect-pages.ts";

inspectPages("other");
