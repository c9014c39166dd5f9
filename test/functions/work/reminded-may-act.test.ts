import { localConfig } from "../../../infra/local/host/local-config.ts";
import fc from "fast-check";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { listNominations } from "../../../functions/nominations/list/list-nominations.ts";
import { showDecision } from "../../../functions/decisions/record/show-decision.ts";
import { showDossier } from "../../../functions/tracking/show-dossier.ts";
import { listDecisions } from "../../../functions/decisions/draft/list-decisions.ts";
import { remindSigner } from "../../../functions/decisions/record/remind-signer.ts";
import { showPendingSignatures } from "../../../functions/decisions/sign/to-sign.ts";
import { showDesk } from "../../../functions/desk/board/show-desk.ts";
import { handleBulkAction } from "../../../functions/desk/actions/handle-bulk-action.ts";
import { reassignStage } from "../../../functions/desk/actions/reassign-stage.ts";
import { remindHolder } from "../../../functions/desk/actions/remind-holder.ts";
import { sweepDeadlines } from "../../../functions/desk/sweep/sweep-deadlines.ts";
import { submitSignedIn } from "../../../functions/nominations/province-submission/submit-signed-in.ts";
import { startNomination } from "../../../functions/nominations/start/start-nomination.ts";
import { answerObjections } from "../../../functions/objections/answer/answer-objections.ts";
import type { Viewer } from "../../../functions/platform/pure/page-context.ts";
import { findDeskSeat } from "../../../functions/platform/pure/permissions.ts";
import type { Reply } from "../../../functions/platform/reply.ts";
import { withRequestCache } from "../../../functions/platform/request-cache.ts";
import { appointPerson } from "../../../functions/registry/seats/appoint/appoint-person.ts";
import { listEntries } from "../../../functions/registry/earlier-awards/list-entries.ts";
import { showEntry } from "../../../functions/registry/earlier-awards/show-entry.ts";
import { answerJoinRequestAsManager } from "../../../functions/registry/join/answer-as-manager.ts";
import { listOrganisations } from "../../../functions/registry/organisations/list-organisations.ts";
import { setSeasonDays } from "../../../functions/registry/season/set-season-days.ts";
import { showRegistry } from "../../../functions/registry/show/show-registry.ts";
import { showSubject } from "../../../functions/registry/show/show-subject.ts";
import { nameStandIn } from "../../../functions/registry/seats/stand-in/name-stand-in.ts";
import { openTask } from "../../../functions/work/home/open-task.ts";
import { loadTasks } from "../../../functions/work/records/load-tasks.ts";
import type { Mail } from "../../../schemas/messaging/mail.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { aSignedInRequest } from "../../support/a-request.ts";
import { parsePage } from "../../support/page-reader.ts";
import { homeFixture } from "./home/home-fixture.ts";
import { play, seasonEvent, type SeasonEvent } from "./random-season.ts";
import { openSessionRoute } from "../../../functions/votes/session/open/open-session.ts";
import { dynamoSubmissions } from "../../../functions/adapters/dynamodb/nominations/dynamo-submissions.ts";
import { dynamoWorkTable } from "../../../functions/adapters/dynamodb/work-table.ts";
import { loadSubmissionBlockers } from "../../../functions/nominations/eligibility/submission-blockers.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeAll(async () => {
  deps = Object.assign(await homeFixture(), {
    submissions: dynamoSubmissions(dynamoWorkTable(localConfig.tables.work)),
  });
});
afterAll(() => deps.close());

const people = ["hoa", "khac", "lan", "binh", "an-lam-dong", "desk", "chu-tich", "admin"];

type UseCase = (given: typeof deps, request: never) => Promise<Reply>;
/** The pages and forms that tasks and traces lead to. */
const useCases: readonly (readonly [{ readonly pattern: string }, UseCase])[] = [
  [routes.openTask, openTask],
  [routes.newNomination, startNomination],
  [routes.nominations, listNominations],
  [routes.nomination, showDossier],
  [routes.submissions, submitSignedIn],
  [routes.newSession, openSessionRoute],
  [routes.decisions, listDecisions],
  [routes.decision, showDecision],
  [routes.decisionRemind, remindSigner],
  [routes.toSign, showPendingSignatures],
  [routes.desk, showDesk],
  [routes.deskBulkAction, handleBulkAction],
  [routes.deskNominationRemind, remindHolder],
  [routes.deskNominationReassign, reassignStage],
  [routes.deskNominationObjections, answerObjections],
  [routes.earlierAwards, listEntries],
  [routes.earlierAward, showEntry],
  [routes.registry, showRegistry],
  [routes.registryRequest, answerJoinRequestAsManager],
  [routes.registryOrganisations, listOrganisations],
  [routes.registryOrganisationPeople, appointPerson],
  [routes.registrySeason, setSeasonDays],
  [routes.registrySubject, showSubject],
  [routes.standIn, nameStandIn],
];

async function call(viewer: Viewer, address: string, form?: URLSearchParams) {
  const { pathname: path, searchParams: query } = new URL(address, "https://suyton.example");
  for (const [{ pattern }, useCase] of useCases) {
    const match = new RegExp(`^${pattern.replaceAll(/\{(\w+)\}/gu, "(?<$1>[^/]+)")}$`, "u").exec(
      path,
    );
    if (!match) continue;
    const posted = form && ({ method: "POST", form } as const);
    const request = aSignedInRequest(viewer, {
      path,
      query,
      params: { ...match.groups },
      ...posted,
    });
    const seat = findDeskSeat(viewer) ?? viewer.seats[0];
    return parsePage(await withRequestCache(() => useCase(deps, { ...request, seat } as never)));
  }
  throw new Error(`The test knows no use case for ${address}`);
}

/** Presses every button below `selector`, and undoes what each did. */
async function pressButtons(viewer: Viewer, html: string, selector: string): Promise<void> {
  for (const part of parse(html).querySelectorAll(selector)) {
    for (const link of part.querySelectorAll("a.button")) {
      const href = link.getAttribute("href")!;
      const page = await call(viewer, href);
      expect([viewer.person.id, href, page.status]).toEqual([viewer.person.id, href, 200]);
      if (href.startsWith("/earlier-awards/")) expect(page.html).toContain('value="confirm"');
      if (href.startsWith("/sessions/new")) expect(page.text).toMatch(/HTX Số \d+\./u);
    }
    for (const element of part.querySelectorAll("form")) {
      const fields = element
        .querySelectorAll("input")
        .map(({ attributes }) => [attributes["name"]!, attributes["value"]!] as [string, string]);
      const restore = deps.keep();
      const { location } = await call(
        viewer,
        element.getAttribute("action")!,
        new URLSearchParams(fields),
      );
      restore();
      expect(location).toMatch(/said=reminded|^\/review\/[\w-]{43}\//u);
    }
  }
}

/** Emails that only say what has happened. */
const isNotice = ({ subject }: Mail) =>
  /đã chuyển người khác|^Sáp nhập|sáp nhập|lỡ hạn nộp \d/u.test(subject);

async function checkReminders(mails: readonly Mail[]): Promise<void> {
  for (const mail of mails.filter(
    (one) => !isNotice(one) && one.kind !== "review-recused" && one.kind !== "seat-changed",
  )) {
    const { rows } = await loadTasks(deps, await deps.seats.viewer(mail.to.personId));
    const names = rows.flatMap(({ tasks }) => tasks.map(({ subject }) => subject.name));
    const context = `${mail.to.personId}: ${mail.subject}`;
    expect(rows.length, context).toBeGreaterThan(0);
    for (const [name] of mail.text.replaceAll(/\s+/gu, " ").matchAll(/HTX Số \d+\./gu))
      expect(names, context).toContain(name);
    if (mail.kind === "daily") expect(mail.text, context).toContain(`có ${rows.length} việc`);
    if (mail.subject.startsWith("Cần cử người ký thay"))
      expect(
        rows.map(({ kind }) => kind),
        context,
      ).toContain("standIn");
  }
}

async function checkButtons(): Promise<void> {
  const listed = new Set<string>();
  for (const personId of people) {
    const viewer = await deps.seats.viewer(personId);
    if (viewer.seats.length === 0) continue;
    await pressButtons(viewer, (await deps.home(personId)).html, "main ol");
    for (const { tasks } of (await loadTasks(deps, viewer)).rows)
      for (const { kind, subject } of tasks) {
        listed.add(subject.name);
        if (kind !== "draft") continue;
        const { obstacles } = await loadSubmissionBlockers(
          deps,
          (await deps.nominations.find(subject.id))!,
        );
        expect(obstacles.map((obstacle) => obstacle.kind)).not.toContain("unit-ended");
      }
  }
  const desk = await deps.seats.viewer("desk");
  const overseer = desk.seats.length > 0 ? desk : await deps.seats.viewer("admin");
  await pressButtons(overseer, (await call(overseer, routes.desk())).html, ".stalls");
  for (const { id, frozen, nominee } of (await deps.nominations.listOpen()).items) {
    await pressButtons(overseer, (await call(overseer, routes.nomination(id))).html, ".trace");
    if (!frozen) expect([...listed], "nobody has this dossier").toContain(nominee.name);
  }
}

const wait = (days: 1 | 4 | 7 | 8 | 15) => ({ act: "wait", days }) as const;

it("everyone who is reminded sees the task, every dossier is somebody's, and every button works", async () => {
  const property = fc.asyncProperty(
    fc.array(seasonEvent, { minLength: 10, maxLength: 14 }),
    async (events) => {
      const restore = deps.keep();
      try {
        for (const [index, event] of [...events, wait(1)].entries()) {
          await play(deps, event, index + 1);
          if (event.act !== "wait") continue;
          const sentBefore = deps.mails.length;
          expect(await withRequestCache(() => sweepDeadlines(deps))).toMatchObject({ failed: 0 });
          await checkReminders(deps.mails.slice(sentBefore));
        }
        await checkButtons();
      } finally {
        restore();
      }
    },
  );
  const examples: [SeasonEvent[]][] = [
    [
      [
        { act: "draft" },
        { act: "appraise" },
        { act: "vote" },
        { act: "endUnit" },
        { act: "merge" },
        wait(1),
      ],
    ],
    [[{ act: "ownAward" }, { act: "sign" }, { act: "award" }, wait(7), wait(8), wait(7), wait(4)]],
    [
      [
        { act: "leave", personId: "lan" },
        { act: "join" },
        { act: "return" },
        { act: "leave", personId: "hoa" },
        wait(7),
      ],
    ],
  ];
  await fc.assert(property, {
    seed: 35,
    numRuns: 8,
    examples,
    endOnFailure: true,
  });
}, 240_000);
