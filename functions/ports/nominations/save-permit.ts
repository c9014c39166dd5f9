/**
 * The store's `save` compiles only with this argument, and an import rule gives it only to
 * `nominations/lifecycle/save-nomination.ts`. It is not checked at run time, so tests can seed any state.
 */
export const savePermit = Symbol("savePermit");
