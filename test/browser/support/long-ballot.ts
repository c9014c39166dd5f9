import type { Page } from "playwright-core";
import { ballotForm } from "#functions/votes/ballot/ballot-form.rules.ts";
import { BallotPage } from "#functions/votes/ballot/ballot.page.tsx";
import { buildBallotPaper } from "#functions/votes/ballot/ballot.rules.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

/** Opens a ballot of thirteen at the link of a shorter one. It begins and ends with that one's nominees, whose dossiers load. */
export async function openLongBallot(page: Page, link: string): Promise<void> {
  const html = await (await page.request.get(link)).text();
  const listed = Array.from(html.matchAll(/id="name-([^"]+)">\d+\. ([^<]+)</gu), ([, nominationId = "", name = ""]) =>
    aCandidate(0, { nominationId, name }),
  );
  const [first = aCandidate(0), ...rest] = listed;
  const others = Array.from({ length: 13 - listed.length }, (_, index) => aCandidate(index + 1));
  const session = aSession({}, { candidates: [first, ...others, ...rest] });
  const paper = buildBallotPaper(session, aVoter(1), 1);
  const body = renderPage(
    BallotPage,
    { session, paper, form: ballotForm("vi", paper).blank() },
    { language: "vi", path: link, csrfToken: link, mock: true },
  );
  await page.route(`**${link}`, (route) => route.fulfill({ contentType: "text/html", body: `<!doctype html>${body}` }));
  await page.goto(link);
}
