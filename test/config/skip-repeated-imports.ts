// The hook registered last runs first, so only a setup file can put one before Vitest's. Vitest runs a setup file again
// for each test file, but its imports once for each worker.
import "./resolve-once.ts";
