// @module-tag long

import { inspectPages } from "./inspect-pages.ts";

inspectPages("office");
