// @module-tag full

import { inspectPages } from "./inspect-pages.ts";

inspectPages("office");
