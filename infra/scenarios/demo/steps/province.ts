import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { type BrowserPage, type Form, pollUntil, type SimulatedBrowser } from "../browser.ts";
import { requiredSampleDocuments } from "../sample-documents.ts";
import { completeDossier, draftNomination, type NominationInput, submitNomination } from "./nominate.ts";
import { createSampleScan, drawSubmission, sendAsScan, uploadForSubmission } from "./submission.ts";

type Values = Parameters<SimulatedBrowser["send"]>[2];

export const hasField =
  (name: string) =>
  ({ fields }: Form): boolean =>
    fields.has(name);

/** Returns the page, or throws with its text if it refuses the request. */
export function expectAccepted(page: BrowserPage): BrowserPage {
  if (page.status >= 400) throw new Error(`“${page.title}” returned ${page.status}: ${page.text}`);
  return page;
}

/** Opens a page and posts the form that has the field `name`. */
export async function postForm(user: SimulatedBrowser, path: string, name: string, values: Values) {
  return expectAccepted(await user.send(await user.open(path), hasField(name), values));
}

type SampleNominee = Pick<NominationInput, "name" | "officer" | "person">;

/** Writes, completes and submits a dossier of sample papers, and returns its id. Idempotent. */
export async function submitSampleDossier(
  baseUrl: string,
  season: string,
  award: AwardCode,
  nominee: SampleNominee,
): Promise<string> {
  const input = {
    ...nominee,
    season,
    award,
    files: requiredSampleDocuments(award),
    achievements: `- ${nominee.name} hoàn thành xuất sắc nhiệm vụ (dữ liệu mẫu).`,
    earlierAwards: "",
  };
  const id = await draftNomination(baseUrl, input);
  await completeDossier(baseUrl, id, input);
  await submitNomination(baseUrl, id, nominee.officer);
  return id;
}

type MeetingResult = {
  readonly season: string;
  readonly bloc: string;
  readonly date: string;
  readonly present: number;
  /** Nomination ids, best first. */
  readonly ranking: readonly string[];
};

/** Records a bloc's meeting with its minutes as the leader, and returns the record's URL. */
export async function recordMeeting(
  leader: SimulatedBrowser,
  { season, bloc, date, present, ranking }: MeetingResult,
): Promise<string> {
  const form = await pollUntil(`the nominees of ${bloc}`, async () => {
    const page = expectAccepted(await leader.open(`/meetings/new?season=${season}&cluster=${bloc}`));
    return ranking.every((id) => page.forms.some(hasField(`rank-${id}`))) ? page : undefined;
  });
  const draft = await leader.send(form, hasField("present"), {
    date,
    present: String(present),
    consent: "yes",
    ...Object.fromEntries(ranking.map((id, index) => [`rank-${id}`, String(index + 1)])),
  });
  const minutes = await createSampleScan("Biên bản họp khối");
  const uploaded = await uploadForSubmission(leader, expectAccepted(draft), "minutes", minutes);
  return expectAccepted(await leader.send(uploaded, hasField("act"))).url;
}

type ProvinceProposal = Readonly<Record<"alliance" | "season" | "signer", string>> & {
  readonly dossiers: number;
  readonly number?: string;
};

/** Draws and sends the proposal once all its dossiers wait for it, and returns its URL. */
export async function sendProposal(
  sender: SimulatedBrowser,
  { alliance, season, signer, dossiers, number = "01" }: ProvinceProposal,
): Promise<string> {
  const path = `/submissions?alliance=${alliance}&season=${season}&kind=proposal`;
  const drawn = await drawSubmission(sender, path, { number, signer, dossiers });
  return (await sendAsScan(sender, expectAccepted(drawn))).url;
}

/** `lines` are `Unit; merit` or `Name; Unit; Position; merit`. */
type CommendationList = Readonly<Record<"lines" | "number" | "signer", string>> & {
  readonly date?: string;
};

/** Draws a decision that grants giấy khen by list, uploads its scan, and returns its page. */
export async function commendByList(
  reviewer: SimulatedBrowser,
  season: string,
  list: CommendationList,
): Promise<BrowserPage> {
  // A scenario that starts again finds it already drawn.
  const url = await findPaperUrl(reviewer, `${list.number}/QĐ-`);
  const drawn = await (url === undefined
    ? postForm(reviewer, `/submissions?commend=${season}`, "signer", list)
    : reviewer.open(url));
  return sendAsScan(reviewer, drawn);
}

/** Finds a province's proposal or decision by the start of its number, such as `01/TTr-`. */
export async function findPaperUrl(reviewer: SimulatedBrowser, number: string) {
  const { links } = await reviewer.open("/submissions");
  return links.find(({ text }) => text.includes(` ${number}`))?.href;
}
