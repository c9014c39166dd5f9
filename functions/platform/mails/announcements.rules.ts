/** The size of a list that takes more than one day. Other email can add to its `days`. */
export type SlowAnnouncement = { readonly recipients: number; readonly days: number };

export function findSlowAnnouncement(recipients: number, perDay: number): SlowAnnouncement | undefined {
  return recipients > perDay ? { recipients, days: Math.ceil(recipients / perDay) } : undefined;
}
