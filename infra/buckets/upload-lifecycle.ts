/**
 * The lifecycle of the dossiers bucket, on both hosts. An upload stops being current when it is replaced or after
 * `currentDays`, and is deleted `noncurrentDays` later.
 */
export const uploadLifecycle = { prefix: "incoming/", currentDays: 7, noncurrentDays: 1 } as const;
