/** What `/healthz` says instead of `ok`, worst first. It stays 200: pages open, so a proxy must keep serving them. */
export const healthProblems = {
  "disk-full": "The disk is full. Forms and uploads are refused until space is freed.",
  "sending-held": "This is a restored or copied data folder. It sends no email until go-live is run.",
  "mail-failing": "The mail server does not take emails. They stay queued.",
  "certificate-expired": "The seal's certificate has expired. No decision is issued until it is renewed.",
  "disk-low": "The disk is nearly full.",
  "backup-stale":
    "The last backup or its copy failed, a document is missing, or no backup or copy has ended in 36 running hours.",
} as const;

export type HealthProblem = keyof typeof healthProblems;

/** Whether each problem is present. */
export type HealthProblemStates = Readonly<Partial<Record<HealthProblem, boolean | undefined>>>;

const isHealthProblem = (name: string): name is HealthProblem => name in healthProblems;

export const findWorstProblem = (states: HealthProblemStates): HealthProblem | undefined =>
  Object.keys(healthProblems)
    .filter(isHealthProblem)
    .find((name) => states[name]);
