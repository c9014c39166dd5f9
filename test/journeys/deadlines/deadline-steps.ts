import type { Host } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { advanceClockTo } from "#infra/scenarios/demo/scenario.ts";
import { castByMail, closeSession, demoSessionId, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import type { TimedWait } from "#schemas/catalogue/stages.ts";
import { addDays, toLocalDate } from "#schemas/values/dates.ts";
import { accepted } from "#test/rehearsal/cases.ts";

const today = (host: Host) => toLocalDate(new Date(host.clock.now()).toISOString());

export async function enterDeadlineFromTomorrow(host: Host, wait: TimedWait, workingDays: string) {
  const browser = await signedInBrowser(host.url, demoUsers.administrator);
  const page = await browser.open(`/registry/law/deadline/${wait}`);
  const row = { workingDays, from: addDays(today(host), 1), note: "Điều 12 Quy chế" };
  accepted(await browser.send(page, ({ fields }) => fields.has("workingDays"), row));
}

export async function advanceToNoon(host: Host, day: string) {
  await host.settled();
  await advanceClockTo(host.url, `${day}T12:00`);
  await host.settled();
  closeBrowsers();
}

const bodies = {
  cluster: { opener: demoUsers.voters["Gia Lai"], voters: Object.values(demoUsers.voters) },
  council: { opener: demoUsers.desk, voters: demoUsers.council },
};

/** Opens a vote in which every member agrees at once. */
export async function voteToday(host: Host, season: string, body: keyof typeof bodies, candidates: string[]) {
  const { opener, voters } = bodies[body];
  const title = `Phiên ${body} ${season}`;
  await host.settled();
  await openSession(host.url, {
    opener,
    season,
    body,
    title,
    candidates,
    date: addDays(today(host), 7),
    time: "17:00",
    note: "",
  });
  await host.settled();

  for (const voter of voters) {
    const mails = await fetchEmailsTo(host.url, voter);
    const isInvited = mails.some(({ text }) => text.includes(title) && text.includes("/ballot/"));
    if (isInvited) await castByMail(host.url, voter, title, () => "agree");
  }
  await closeSession(host.url, opener, demoSessionId(season, body, title));
  await host.settled();
}
