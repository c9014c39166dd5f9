import type { MailRecord } from "../../schemas/mail.ts";
import type { World } from "../ports/deps.ts";

/** The reminders that an address names. No other mails: of some, nobody is told who got them. */
export const remindedToday =
  ({ mailRecords }: Pick<World, "mailRecords">) =>
  async (query: URLSearchParams): Promise<readonly MailRecord[] | undefined> => {
    if (query.get("said") !== "before") return undefined;
    const found = await mailRecords.many(query.getAll("mail").slice(0, mostNamed));
    return found.filter(({ kind }) => kind === "reminder");
  };

const mostNamed = 10;
