import type { Host } from "#infra/local/host/host.ts";
import baseRegistry from "#schemas/data/registry.json" with { type: "json" };
import { demoUsers } from "../../demo/demo-users.ts";
import { ensure, type DisruptionKind } from "../disruption.ts";
import { only } from "../scenes.ts";
import { listFiredAlarms, signInAgain, watchAlarms } from "./naming.ts";

/* Disruptions of a form that emails a list. Each opens the pledges of a year of its own. */

/** Thirty alliances that have no part in the season, each with an invented reviewer. */
const invitees = baseRegistry.organisations
  .filter(
    ({ kind, id }) => kind === "provincial-alliance" && !baseRegistry.clusters.some((one) => one.members.includes(id)),
  )
  .slice(0, 30)
  .map(({ id }) => ({
    organisationId: id,
    person: { id: `p-${id}`, name: "Lê Văn Mẫu", email: `${id}@list.example` },
  }));

async function openPledges(host: Host, year: number): Promise<void> {
  const members = invitees.map(({ organisationId }) => organisationId);
  await host.invoke("LoadRegistry", {
    people: invitees.map(({ person }) => person),
    roles: invitees.map(({ organisationId, person }) => ({
      role: "reviewer",
      organisationId,
      personId: person.id,
      from: "2021-01-01",
    })),
    clusters: [{ id: "cum-mau", name: "Cụm thi đua mẫu", year, members, leader: members[0] }],
  });
  const desk = await signInAgain(host, demoUsers.desk);
  const values = { year: String(year), until: `${year}-02-28` };
  const { status } = await desk.send(
    await desk.open("/campaigns/new"),
    ({ action }) => action.endsWith("/new"),
    values,
  );
  ensure(status === 200, `opening the pledges answered ${status}`);
}

/** Checks the invitations after five minutes, in which no sweep is run. */
async function ensureAllInvited(host: Host, year: number, maxRepeats: number): Promise<void> {
  await host.clock.advance(5 * 60_000);
  const mails = (await host.mailbox?.list()) ?? [];
  const invitations = mails.filter(
    ({ to, subject }) => to.endsWith("@list.example") && subject.includes(`năm ${year}`),
  );
  const invitedCount = new Set(invitations.map(({ to }) => to)).size;
  ensure(invitedCount === invitees.length, `${invitedCount} of ${invitees.length} were invited`);
  ensure(invitations.length - invitedCount <= maxRepeats, `${invitations.length - invitedCount} were invited twice`);
}

const fitsScene = only("provinceReviews", "provinceSubmission", "appraisal");

/** The host is killed at the eleventh email. Only the five that were on their way may be repeated. */
const killedDuringList: DisruptionKind = {
  service: "host",
  what: "killed-during-list",
  timing: "before",
  fitsScene,
  untilKill: async (disrupted) => {
    const { promise: eleventh, resolve } = Promise.withResolvers<undefined>();
    let count = 0;
    disrupted.beginFault("ses", (body) => {
      if (body.includes("@list.example") && (count += 1) > 10) resolve(undefined);
      return { forward: body };
    });
    await Promise.race([eleventh, openPledges(disrupted.host, 2024)]);
  },
  play: async ({ disrupted: { host } }) => {
    await ensureAllInvited(host, 2024, 5);
    return listFiredAlarms(host, "Errors");
  },
};

/** SES throttles the form's emails, and every retry for a minute. */
const throttledList: DisruptionKind = {
  service: "ses",
  what: "throttled-list",
  timing: "before",
  fitsScene,
  play: async ({ disrupted }) => {
    const { host } = disrupted;
    const fired = watchAlarms(host);
    using fault = new DisposableStack();
    fault.use(
      disrupted.beginFault("ses", (body) =>
        body.includes("@list.example") ? { status: 429, error: "TooManyRequestsException" } : { forward: body },
      ),
    );
    await openPledges(host, 2025);
    await host.clock.advance(60_000);
    fault.dispose();
    await ensureAllInvited(host, 2025, 0);
    return fired("BackgroundFailures");
  },
};

export const mailingDisruptions: readonly DisruptionKind[] = [killedDuringList, throttledList];
