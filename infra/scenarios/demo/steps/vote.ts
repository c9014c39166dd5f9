import { signedInBrowser, stableId, pollUntil, createBrowser } from "../browser.ts";
import { waitForEmailedLink } from "../mailbox.ts";
import { saysNominationIsNotWaiting } from "../page-wording.ts";

export type SessionPlan = {
  /** By default it derives from the season, body and title. */
  readonly id?: string;
  readonly opener: string;
  readonly season: string;
  readonly body: "cluster" | "council";
  /** The id of the bloc that votes. */
  readonly bloc?: string;
  readonly title: string;
  /** Names that must be on the list before it is opened. */
  readonly candidates: readonly string[];
  /** Selects a subset of the offered nominations. Returns undefined while some are still missing. */
  readonly choose?: (offered: readonly string[]) => readonly string[] | undefined;
  /** Day and time in Vietnam, `2022-10-16` and `17:00`. */
  readonly date: string;
  readonly time: string;
  readonly note: string;
  /** The meeting fields of the form, which the minutes print. */
  readonly meeting?: Readonly<Partial<Record<"meetingForm" | "meetingPlace" | "secretary", string>>>;
};

export const demoSessionId = (season: string, body: SessionPlan["body"], title: string): string =>
  stableId("s", `${season} ${body} ${title}`);

/** Opens a session once all candidates are on its list, and returns its id. Idempotent. */
export async function openSession(baseUrl: string, plan: SessionPlan): Promise<string> {
  const id = plan.id ?? demoSessionId(plan.season, plan.body, plan.title);
  const opener = await signedInBrowser(baseUrl, plan.opener);
  const existing = await opener.open(`/sessions/${id}`);
  if (existing.status === 200) return id;
  const bloc = plan.bloc === undefined ? "" : `&cluster=${plan.bloc}`;
  return pollUntil(`the list of ${plan.title}`, async () => {
    const list = await opener.open(`/sessions/new?season=${plan.season}&body=${plan.body}${bloc}`);
    const offered = list.forms.flatMap(({ fields }) => fields.getAll("nominations"));
    const nominations = plan.choose ? plan.choose(offered) : offered;
    if (!nominations || !plan.candidates.every((name) => list.text.includes(name))) return undefined;

    const preview = await opener.send(list, ({ fields }) => fields.has("id"), {
      id,
      title: plan.title,
      date: plan.date,
      time: plan.time,
      note: plan.note,
      ...plan.meeting,
      ...(plan.choose && { nominations, keptReason: "Xét ở phiên sau" }),
    });
    if (preview.status >= 400) throw new Error(`Previewing session ${id} failed: ${preview.text}`);

    const opened = await opener.send(preview, ({ fields }) => fields.has("id"), { step: "open", consent: "yes" });
    // A resubmitted dossier is listed a moment before its stage opens, so the attempt is repeated.
    if (saysNominationIsNotWaiting(opened)) return undefined;
    if (opened.status >= 400) throw new Error(`Opening session ${id} failed: ${opened.text}`);
    return id;
  });
}

/** Closes a session in which everyone has voted. Does nothing if it has closed by itself. */
export async function closeSession(baseUrl: string, opener: string, id: string): Promise<void> {
  const browser = await signedInBrowser(baseUrl, opener);
  const path = `/sessions/${id}/close`;
  const page = await browser.open(path);
  const form = page.forms.find(({ action }) => new URL(action).pathname === path);
  const closed = form && (await browser.send(page, (one) => one === form));
  if (closed && closed.status >= 500) throw new Error(`Closing session ${id} failed: ${closed.text}`);
}

/** Returns a voter's choice for a nominee name. */
export type ChooseVote = (nominee: string) => "agree" | "disagree" | "abstain" | { readonly returnReason: string };

/** Votes through the emailed ballot link: chooses for each nominee, reviews and casts. Returns the receipt. */
export async function castByMail(
  baseUrl: string,
  address: string,
  title: string,
  chooseVote: ChooseVote,
): Promise<string | undefined> {
  return castByLink(baseUrl, await waitForEmailedLink(baseUrl, address, "ballot", title), chooseVote);
}

/** Agrees to each group, and answers on the exceptions and on the nominees outside the groups. */
function fillBallot(html: string, chooseVote: ChooseVote): Record<string, string> {
  const choices: Record<string, string> = {};
  for (const [, name = ""] of html.matchAll(/name="(group-\w+)"/gu)) choices[name] = "agree";
  const questions = /<legend>Ý kiến (riêng|của ông\/bà) về ([^<]+)<.*? name="(choice-[^"]+)"/gu;
  for (const [, kind, nominee = "", name = ""] of html.matchAll(questions)) {
    const choice = chooseVote(nominee);
    if (typeof choice === "object")
      Object.assign(choices, { [name]: "return", [name.replace("choice-", "reason-")]: choice.returnReason });
    else if (kind !== "riêng" || choice !== "agree") choices[name] = choice;
  }
  return choices;
}

/** Casts the ballot at a link. Returns its receipt, or undefined if the link cannot vote. */
export const castByLink = (baseUrl: string, link: string, chooseVote: ChooseVote): Promise<string | undefined> =>
  castFilledBallot(baseUrl, link, (html) => fillBallot(html, chooseVote));

export async function castFilledBallot(
  baseUrl: string,
  link: string,
  fill: (html: string) => Record<string, string>,
): Promise<string | undefined> {
  const voter = createBrowser(baseUrl);
  const ballot = await voter.open(link);
  const form = ballot.forms.find(({ action }) => action === baseUrl + link);
  // The page of a cast ballot also has a form, which resends another invitation.
  if (!form || !ballot.html.includes('value="review"')) return undefined;
  const choices = { step: "review", ...fill(ballot.html) };
  const review = await voter.send(ballot, (candidate) => candidate === form, choices);
  if (review.status !== 200) throw new Error(`Submitting the choices on “${ballot.title}” failed: ${review.text}`);
  const cast = await voter.send(review, ({ action }) => action === baseUrl + link, {
    step: "cast",
  });
  const receipt = findReceipt(cast);
  if (receipt === undefined) throw new Error(`Casting the ballot “${ballot.title}” failed: ${cast.text}`);
  return receipt;
}

/** Reads the receipt from the page that follows the casting, which is the only place that shows it. */
export const findReceipt = ({ html }: { readonly html: string }): string | undefined =>
  /class="receipt">([^<]+)</u.exec(html)?.[1]?.replaceAll(" ", "");
