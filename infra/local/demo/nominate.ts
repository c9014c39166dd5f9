import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { linkMailedTo } from "./mailbox.ts";
import type { DossierFile } from "./papers.ts";
import { scoreItself } from "./score.ts";
import { type SeenPage, signedIn, stableId, until, type Visitor, visitor } from "./visitor.ts";

/** What an officer sends in. */
export type Proposal = {
  readonly name: string;
  readonly officer: string;
  readonly season: string;
  readonly award: AwardCode;
  /** Individuals are named; a whole unit is not. */
  readonly person?: { readonly name: string; readonly position: string };
  readonly achievements: string;
  readonly earlierAwards: string;
  readonly files: readonly DossierFile[];
  /** Whose sample points it gives itself, where its award asks for any. */
  readonly scoredAs?: string;
  /** The answers of which the system makes report and letter, and who confirms them. */
  readonly report?: Report | undefined;
};

type Report = {
  readonly about: string;
  readonly methods: string;
  readonly figures: Readonly<Record<string, string>>;
  readonly head: { readonly name: string; readonly email: string };
};

const act = (page: SeenPage, part: string) => (form: { readonly action: string }) =>
  new URL(form.action).pathname === part && page.status < 500;

/** The id that a nomination of a play has. */
export const nominationId = (season: string, award: string, name: string): string =>
  stableId("n", `${season} ${award} ${name}`);

/** Starts a nomination and types its text; the answer is its id. */
export const draft = async (home: string, proposal: Proposal): Promise<string> => {
  const officer = await signedIn(home, proposal.officer);
  const { season, award, person } = proposal;
  const id = nominationId(season, award, proposal.name);
  const start = await officer.open(`/nominations/new?season=${season}&award=${award}`);
  const started = await officer.send(start, act(start, "/nominations/new"), {
    id,
    ...(person
      ? { who: "person", personName: person.name, position: person.position }
      : { who: "unit" }),
  });
  if (started.status >= 400) throw new Error(`not started: ${started.text}`);
  const details = `/nominations/${id}/details`;
  const page = new URL(started.url).pathname === details ? started : await officer.open(details);
  if (!page.forms.some(act(page, details))) return id;
  const { achievements, earlierAwards, report } = proposal;
  const typed = { achievements, earlierAwards };
  await describe(officer, page, report ? { ...typed, ...textsOf(report) } : typed);
  if (report) {
    const figures = await officer.open(`/nominations/${id}/details?part=figures`);
    await describe(officer, figures, report.figures);
  }
  const { officer: address, scoredAs } = proposal;
  if (scoredAs !== undefined) await scoreItself(home, id, { officer: address, nominee: scoredAs });
  return id;
};

const textsOf = ({ about, methods }: Report) => ({ about, methods });

const describe = async (
  officer: Visitor,
  page: SeenPage,
  fields: Readonly<Record<string, string>>,
) => {
  const described = await officer.send(page, act(page, new URL(page.url).pathname), fields);
  if (described.status >= 400) throw new Error(`not described: ${described.text}`);
};

/** Brings in all papers of a dossier: those made of the answers by the word of the unit's head, others as files. */
export const bringPapers = async (home: string, id: string, proposal: Proposal): Promise<void> => {
  const asked = await askHead(home, id, proposal);
  if (asked !== undefined) await confirmReport(home, asked);
  await sendFiles(home, id, proposal.officer, proposal.files);
};

/** Asks the head of the unit to confirm its report and letter; the link that is mailed. */
export const askHead = async (
  home: string,
  id: string,
  { officer, award, report }: Proposal,
): Promise<string | undefined> => {
  const visitor = await signedIn(home, officer);
  const path = `/nominations/${id}/report`;
  const page = await visitor.open(path);
  if (!report || !page.forms.some(act(page, path))) return undefined;
  const { name, email } = report.head;
  await visitor.send(page, act(page, path), { who: "other", headName: name, headEmail: email });
  return linkMailedTo(home, email, "report", awardOf(award).name.vi);
};

const confirmReport = async (home: string, link: string) => {
  const head = visitor(home);
  const report = await head.open(link);
  const confirmed = await head.send(report, act(report, link), { consent: "yes" });
  if (!confirmed.text.includes("Đã xác nhận")) throw new Error(`not confirmed: ${confirmed.text}`);
};

/** Sends the files of a dossier straight to the store, each once, and waits for their checks. */
export const sendFiles = async (...dossier: Parameters<typeof uploadFiles>): Promise<void> => {
  await uploadFiles(...dossier);
  await filesChecked(...dossier);
};

/** Sends the files of a dossier straight to the store, each once. */
export const uploadFiles = async (
  home: string,
  id: string,
  officer: string,
  files: readonly DossierFile[],
): Promise<void> => {
  const visitor = await signedIn(home, officer);
  const path = `/nominations/${id}/files`;
  const page = await visitor.open(path);
  for (const file of asked(page, files)) await sendFile(visitor, page, file);
};

/** Waits until the files of a dossier were checked. */
export const filesChecked = async (
  home: string,
  id: string,
  officer: string,
  files: readonly DossierFile[],
): Promise<void> => {
  const visitor = await signedIn(home, officer);
  await until(
    `the checks of the files of ${id}`,
    async () => {
      const page = await visitor.open(`/nominations/${id}/files`);
      const { text } = page;
      return asked(page, files).every(({ fileName }) => text.includes(fileName)) || undefined;
    },
    pauseOfPerson,
  );
};

/** Where a cluster has a scale, points take the place of a score sheet. */
const asked = (page: SeenPage, files: readonly DossierFile[]) =>
  files.filter((file) => file.slot !== "score-sheet" || formFor(page, file));

/** Milliseconds after which somebody looks again whether the files were checked. */
const pauseOfPerson = 200;

const formFor = ({ forms }: SeenPage, { slot }: Pick<DossierFile, "slot">) =>
  forms.find(
    ({ multipart, fields }) => multipart && (fields.get("key") ?? "").includes(`/${slot}/`),
  );

const sendFile = async (visitor: Visitor, page: SeenPage, file: DossierFile) => {
  if (page.text.includes(file.fileName)) return;
  const form = formFor(page, file);
  if (!form) throw new Error(`no upload form for ${file.slot}: ${page.text}`);
  form.fields.set("x-amz-meta-name", encodeURIComponent(file.fileName));
  form.fields.set("success_action_redirect", ""); // The page is looked at once, after the last.
  const sent = await visitor.upload(form, file);
  if (sent.status >= 400) throw new Error(`the store refused ${file.fileName}: ${sent.text}`);
};

/**
 * Sends the nomination in for the first time, or in again after a return; whichever was done before
 * is not done twice.
 */
export const submit = async (
  home: string,
  id: string,
  email: string,
  which: "first" | "again" = "first",
): Promise<void> => {
  const officer = await signedIn(home, email);
  const path = `/nominations/${id}/submit`;
  const page = await officer.open(path);
  const returned = page.title.includes("nộp lại");
  if (!page.forms.some(act(page, path)) || returned !== (which === "again")) return;
  const sent = await officer.send(page, act(page, path));
  if (sent.status >= 400) throw new Error(`not submitted: ${sent.text}`);
};
