import type { Figure } from "../monitoring/figures.ts";
import type { ServerSettings } from "./server-settings.ts";
import type { SmtpClient } from "./smtp-client.ts";

const advice =
  'For what to do, see "An alarm arrived" in the manual (infra/TROUBLESHOOTING.md). The logs are "sudo journalctl -u suy-ton" and logs/functions.jsonl in the data folder.';

/**
 * Creates a check that reports each alarm once when it starts: on stderr, and to `ALARM_EMAIL`. An alarm that could not
 * be emailed, perhaps about the mail server itself, waits for a later check.
 */
export function createAlarmReporter(
  smtp: Pick<SmtpClient, "send">,
  { alarmEmail, mailFrom, publicUrl }: Omit<ServerSettings, "smtp">,
): (figures: readonly Figure[], isSendingHeld: boolean) => Promise<void> {
  const from = splitSender(mailFrom);
  let firing = new Set<string>();
  const unsent = new Map<string, string>();

  return async (figures, isSendingHeld) => {
    // That figure is a maximum over minutes, so it outlasts the hold.
    const alarms = figures.filter(({ name, state }) => state === "ALARM" && (name !== "SendingHeld" || isSendingHeld));
    for (const { name, description, value } of alarms.filter((alarm) => !firing.has(alarm.name))) {
      const line = `${name}: ${description} (${value ?? 0})`;
      console.error(`suy-ton: alarm ${line}`);
      if (!isSendingHeld) unsent.set(name, line);
    }
    firing = new Set(alarms.map(({ name }) => name));
    if (alarmEmail === undefined || isSendingHeld || unsent.size === 0) return;

    const batch = new Map(unsent);
    const failure = await smtp.send({
      from,
      to: alarmEmail,
      subject: `Suy Tôn alarm: ${[...batch.keys()].join(", ")}`,
      text: [publicUrl, "", ...batch.values(), "", advice].join("\n"),
      headers: { "Auto-Submitted": "auto-generated" },
    });
    if (failure) console.error(`suy-ton: the alarm email was not sent: the mail server ${failure.reason}`);
    if (!failure || failure.kind === "rejected") for (const name of batch.keys()) unsent.delete(name);
  };
}

/** In one string, nodemailer refuses a name with an "@" or an unclosed bracket. */
export function splitSender(mailFrom: string): { name: string; address: string } {
  const [name = "", address = ""] = mailFrom.split(/ <|>/u);
  return { name, address };
}
