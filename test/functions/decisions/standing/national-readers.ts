import { strFromU8, unzipSync } from "fflate";
import { listNominations as listInApi } from "#functions/api/list-nominations.ts";
import { showDecision as showDecisionInApi } from "#functions/api/show-decision.ts";
import { showNomination } from "#functions/api/show-nomination.ts";
import { downloadAwardees } from "#functions/decisions/awardees/download-awardees.handler.ts";
import { printCertificates } from "#functions/decisions/certificates/print-certificates.handler.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { buildExport } from "#functions/personal-data/export.rules.ts";
import { loadDataSubject } from "#functions/personal-data/load-data-subject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { downloadRegister } from "#functions/tracking/award-register/download-register.handler.ts";
import { showRegister } from "#functions/tracking/award-register/show-register.handler.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Sheet, Workbook } from "#schemas/documents/workbook.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { exportStored } from "#test/functions/reports/export/export-stored.ts";
import { type ExportedFiles, readTable } from "#test/journeys/export/exported-files.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import type { Reader } from "#test/support/acts-and-readers.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import type { NationalWorld } from "./national-world.ts";

type NationalReader = Reader<NationalWorld>;
type Read = NationalReader["read"];

export const actNames = {
  grant: "the grant",
  first: "a correction",
  second: "a second correction",
  change: "a change",
  revocation: "the revocation",
} as const;

const ask = (who: string, query = "", params = {}) =>
  aSignedInRequest(signedInAs(who), { query: new URLSearchParams(query), params });
const readPage = async (reply: Promise<Reply>) => parsePage(await reply).text;
const readBody = async (reply: Promise<Reply>) => Buffer.from((await reply).body).toString();

/** Workbooks and certificates come as the JSON that they are drawn from. */
const toJson = (content: unknown) => Promise.resolve(Buffer.from(JSON.stringify(content)));
const withJsonFiles = ({ deps }: NationalWorld) => ({ ...deps, makeWorkbook: toJson, drawCertificates: toJson });

async function callApi(operation: ReturnType<typeof showNomination>, params: object): Promise<string> {
  const result = await operation.serve({ params: { ...params }, viewer: () => Promise.resolve(signedInAs("hoa")) });
  if (result.outcome !== "answered") throw new Error(`The API answered ${result.outcome}`);
  return JSON.stringify(result.answer);
}

const dossierPage =
  (who: string): Read =>
  (world) =>
    readPage(showDossier(world.deps, ask(who, "", { id: world.getAwardeeId(2) })));
const register =
  (query: (world: NationalWorld) => string): Read =>
  (world) =>
    readPage(showRegister(world.deps, ask("lan", query(world))));

const readPayList =
  (who: string): Read =>
  (world) =>
    readBody(downloadAwardees(withJsonFiles(world), ask(who, "", { id: world.decisions[0]!.id })));

export async function loadPayList(world: NationalWorld, who = "desk"): Promise<Sheet> {
  return (JSON.parse(await readPayList(who)(world)) as Workbook).sheets[0]!;
}

export const readCertificates: Read = (world) =>
  readBody(printCertificates(withJsonFiles(world), ask("desk", "", { id: world.decisions[0]!.id })));

/** The readers of the grant (0) or of one of its amendments. */
function listDecisionReaders(index: number, paper: string, since: string, states: readonly string[]): NationalReader[] {
  const getParams = ({ decisions }: NationalWorld) => ({ number: String(decisions[index]!.number), year: "2022" });
  const readers: Record<string, Read> = {
    "the public check": (world) => readPage(verifyDecision(world.deps, aPageRequest({ params: getParams(world) }))),
    "the public JSON": (world) =>
      readBody(verifyDecision(world.deps, aPageRequest({ params: getParams(world), wantsJson: true }))),
    "the API's record": (world) => callApi(showDecisionInApi({ ...world.deps, mock: true }), getParams(world)),
    "the desk's page": ({ deps, decisions }) =>
      readPage(showDecision(deps, ask("desk", "", { id: decisions[index]!.id }))),
  };
  return Object.entries(readers).map(([name, read]) => ({
    name: `${name} of ${paper}`,
    states,
    ended: "cites",
    since,
    read,
  }));
}

/** The emails that the last act sent to a person, whole and as rows of the daily email. */
function listMailReaders(personId: string, role: string): NationalReader[] {
  const findMail = ({ deps, decisions }: NationalWorld) =>
    deps.mails.find(({ id, to }) => to.personId === personId && id.includes(decisions.at(-1)!.id));
  const common = { states: ["name"], ended: "cites", since: actNames.first } as const;
  return [
    {
      ...common,
      name: `the ${role}'s email`,
      read: (world) => Promise.resolve(`${findMail(world)?.subject} ${findMail(world)?.text}`),
    },
    {
      ...common,
      name: `the ${role}'s daily email`,
      read: (world) => Promise.resolve(`${findMail(world)?.rowName} ${findMail(world)?.summary}`),
    },
  ];
}

/** One export for each act, because it is the slowest reader. */
const exportsByAct = new WeakMap<object, Promise<ExportedFiles>>();

export function loadExport({ deps, decisions }: NationalWorld): Promise<ExportedFiles> {
  const act = decisions.at(-1)!;
  const files = exportsByAct.get(act) ?? exportStored(deps);
  exportsByAct.set(act, files);
  return files;
}

const exportedFile =
  (path: string): Read =>
  async (world) =>
    String((await loadExport(world)).get(path));

const readExportedDossier: Read = async (world) => {
  const rows = readTable(await loadExport(world), "ho-so");
  const folder = rows.find((row) => row["Mã hệ thống"] === world.getAwardeeId(2))?.["Thư mục"];
  return exportedFile(`${folder}/ho-so.html`)(world);
};

const readExportedWorkbook: Read = async (world) =>
  Object.values(unzipSync((await loadExport(world)).get("bang/khen-thuong.xlsx")!))
    .map((part) => strFromU8(part))
    .join("");

/** Lists every reader of a national award. `line` names the facts of the nominee's printed line. */
export function listNationalReaders(nominee: Nominee, line: readonly string[]): NationalReader[] {
  const label = line.filter((fact) => fact !== "place");
  const citing = (name: string, states: readonly string[], read: Read): NationalReader => ({
    name,
    states,
    ended: "cites",
    read,
  });
  const omitting = (name: string, read: Read): NationalReader => ({ name, states: line, ended: "omits", read });
  const amended = (name: string, read: Read): NationalReader => ({
    ...citing(name, ["name"], read),
    statesIfChanged: line,
  });

  return [
    ...listDecisionReaders(0, "the decision", actNames.grant, line),
    ...listDecisionReaders(1, "the first correction", actNames.first, line),
    ...listDecisionReaders(2, "the second correction", actNames.second, line),
    ...listDecisionReaders(3, "the change", actNames.change, line),
    ...listDecisionReaders(4, "the revocation", actNames.revocation, line),
    citing("the desk's list of decisions", [], ({ deps }) =>
      readPage(listDecisions(deps, ask("desk", "season=dot-xuat"))),
    ),

    citing("the officer's dossier", line, dossierPage("hoa")),
    citing("the reviewer's dossier", line, dossierPage("lan")),
    citing("the desk's dossier", line, dossierPage("desk")),
    amended("the officer's home page", ({ deps }) => readPage(showHome(deps, ask("hoa")))),
    citing("the officer's list", label, ({ deps }) => readPage(listNominations(deps, ask("hoa")))),
    {
      ...citing("the reviewer's list", label, ({ deps }) => readPage(listNominations(deps, ask("lan")))),
      // It gives a person's unit, but no address.
      statesIfChanged: nominee.kind === "individual" ? ["place"] : [],
    },
    amended("the search", async ({ deps, getAwardeeId }) => {
      const { correction } = (await deps.nominations.find(getAwardeeId(2)))!;
      return readPage(searchDossiers(deps, ask("desk", `q=${correction?.name ?? nominee.name}`)));
    }),

    amended(
      "the register of the year",
      register(() => "year=2022"),
    ),
    amended(
      "the register of the unit",
      register(() => "unit=htx-po-ko"),
    ),
    amended(
      "the register of the decision",
      register(({ decisions }) => `decision=${decisions[0]!.id}`),
    ),
    amended("the register's workbook", (world) =>
      readBody(downloadRegister(withJsonFiles(world), ask("lan", "year=2022"))),
    ),
    nominee.kind === "collective"
      ? amended("the unit's public page", ({ deps }) =>
          readPage(showAwards(deps, aPageRequest({ params: { unit: "htx-po-ko" } }))),
        )
      : amended("the person's own data", async ({ deps }) => {
          const subject = await loadDataSubject(deps, {
            organisation: "htx-po-ko",
            nominee: nominee.name,
            namesake: "",
          });
          // It is a copy of what is stored, so the submitted wording stays beside the corrected one.
          const { nominations, awards } = buildExport(subject, "vi");
          const [{ correctedName = nominee.name, position, correctedPosition = position, correctedPlace } = {}] =
            nominations;
          const standing = awards.map(({ formerNames: _labelledAsFormer, ...award }) => award);
          return JSON.stringify([correctedName, correctedPosition, correctedPlace, standing]);
        }),

    omitting("the desk's list to pay and post from", readPayList("desk")),
    omitting("the reviewer's list to pay and post from", readPayList("lan")),
    omitting("the officer's list to pay and post from", readPayList("hoa")),
    omitting("the certificates", readCertificates),

    amended("the API's nomination", ({ deps, getAwardeeId }) => callApi(showNomination(deps), { id: getAwardeeId(2) })),
    amended("the API's list of nominations", ({ deps }) => callApi(listInApi(deps), {})),

    ...listMailReaders("hoa", "officer"),
    ...listMailReaders("lan", "reviewer"),

    citing("the exported table of dossiers", ["name"], exportedFile("bang/ho-so.csv")),
    citing("the exported page of the season", ["name"], exportedFile("2022/dot-dot-xuat.html")),
    amended("the exported dossier", readExportedDossier),
    amended("the exported table of awards", exportedFile("bang/khen-thuong.csv")),
    amended("the exported page of names", exportedFile("danh-sach.html")),
    amended("the exported workbook", readExportedWorkbook),
  ];
}
