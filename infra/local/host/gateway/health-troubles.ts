/** What `/healthz` says instead of `ok`. It stays 200: pages open, so a proxy must keep serving them. */
export const healthTroubles = {
  "disk-full": "The disk is full. Forms and uploads are refused until space is freed.",
  "sending-held": "This is a restored or copied data folder. It sends no email until go-live is run.",
  "mail-failing": "The mail server does not take emails. They stay queued.",
  "disk-low": "The disk is nearly full.",
} as const;

export type HealthTrouble = keyof typeof healthTroubles;
