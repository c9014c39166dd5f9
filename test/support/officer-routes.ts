import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { openFile } from "#functions/nominations/documents/open-file.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { collectFiles } from "#functions/tracking/draft/collect-files.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aDraft } from "./a-nomination.ts";
import { aSignedInRequest } from "./a-request.ts";
import { anId } from "./a-session.ts";
import { officerFixture } from "./officer-fixture.ts";
import { parsePage } from "./page-reader.ts";
import { signedInAs } from "./sample-registry.ts";

/** The id of the draft that `officerRoutes` creates. */
export const draftId = anId("n", 1);

/** Creates an in-memory fixture with one draft and a helper that requests the officer's routes. */
export const officerRoutes = async (overrides: Partial<Nomination> = {}) => {
  const officer = officerFixture();
  await officer.nominations.save({ after: aDraft(overrides), events: [] });
  const routes = {
    list: listNominations.bind(undefined, officer),
    start: startNomination.bind(undefined, officer),
    show: showDossier.bind(undefined, officer),
    details: describeNomination.bind(undefined, officer),
    files: collectFiles.bind(undefined, officer),
    file: openFile.bind(undefined, officer),
    submit: submitNomination.bind(undefined, officer),
    withdraw: withdrawNomination.bind(undefined, officer),
  };
  const ask = async (
    route: keyof typeof routes,
    {
      by = signedInAs("hoa"),
      form,
      query = "",
      file = "",
    }: { by?: Viewer; form?: Record<string, string> | [string, string][]; query?: string; file?: string } = {},
  ) =>
    parsePage(
      await routes[route](
        aSignedInRequest(by, {
          method: form ? "POST" : "GET",
          path: `/nominations/${draftId}`,
          params: { id: draftId, file },
          query: new URLSearchParams(query),
          ...(form && { form: new URLSearchParams(form) }),
        }),
      ),
    );
  return Object.assign(officer, {
    ask,
    read: async () => (await officer.nominations.find(draftId))!,
  });
};
