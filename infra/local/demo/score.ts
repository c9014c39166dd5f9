import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { cast } from "./cast.ts";
import { linkMailedTo } from "./mailbox.ts";
import { type Form, signedIn, visitor } from "./visitor.ts";

const folder = join(import.meta.dirname, "data/scores");
const Points = z.array(z.int());

/** Sample points of the nominees, criterion by criterion; of one, a criterion on which people disagree. */
const Scores = z.object({
  evidence: z.array(z.string()),
  nominees: z.record(
    z.string(),
    z.object({
      reached: z.array(z.string()),
      self: Points,
      checked: Points,
      explained: z.object({ at: z.int(), checked: z.string(), appraised: z.string() }).optional(),
    }),
  ),
});

const scoresOf = (nominee: string) => {
  const text = readFileSync(join(folder, "points.json"), "utf8");
  const { evidence, nominees } = Scores.parse(JSON.parse(text));
  const scores = nominees[nominee];
  if (!scores) throw new Error(`no points for ${nominee}`);
  return { ...scores, evidence };
};

/** The criteria that a form asks points for, in their order. */
const criteriaOf = ({ fields }: Pick<Form, "fields">): string[] =>
  [...fields.keys()].flatMap((name) => (name.startsWith("points-") ? [name.slice(7)] : []));

const asksPoints = (form: Form) => criteriaOf(form).length > 0;

/** The leader of the cluster says by what it scores; where points were given already, nothing is done. */
export const sayScale = async (home: string, year: number): Promise<void> => {
  const leader = await signedIn(home, cast.voters["Gia Lai"]);
  const page = await leader.open(`/registry/clusters/${year}/tay-nguyen/scale`);
  const form = page.forms.findLast(({ multipart }) => multipart);
  if (!form) return;
  const kept = await leader.upload(form, {
    fileName: "thang-diem.csv",
    mediaType: "text/csv",
    bytes: readFileSync(join(folder, "scale.csv")),
  });
  if (kept.status >= 400) throw new Error(`no scale: ${kept.text}`);
};

/** A unit gives itself points, where its cluster has a scale. */
export const scoreItself = async (
  home: string,
  id: string,
  { officer, nominee }: { readonly officer: string; readonly nominee: string },
): Promise<void> => {
  const unit = await signedIn(home, officer);
  const page = await unit.open(`/nominations/${id}/scores`);
  const form = page.forms.find(asksPoints);
  if (!form) return;
  const { reached, self, evidence } = scoresOf(nominee);
  const typed = criteriaOf(form).flatMap((criterion, at): [string, string][] => [
    [`reached-${criterion}`, reached[at] ?? ""],
    [`points-${criterion}`, String(self[at] ?? "")],
    [`evidence-${criterion}`, evidence[at] ?? ""],
  ]);
  const scored = await unit.send(page, asksPoints, Object.fromEntries(typed));
  if (scored.status >= 400) throw new Error(`not scored: ${scored.text}`);
};

/** Who checks the points of a province's nominees: the next on the list of the cluster. */
const checkers: Readonly<Record<string, string>> = {
  "Kon Tum": cast.reviewerIn["Gia Lai"],
  "Gia Lai": cast.reviewerIn["Đắk Lắk"],
  "Đắk Lắk": cast.reviewerIn["Đắk Nông"],
  "Đắk Nông": cast.reviewerIn["Lâm Đồng"],
  "Lâm Đồng": cast.reviewerIn["Kon Tum"],
};

type Checked = { readonly id: string; readonly name: string; readonly province: string };

/** Another alliance checks the points by the mailed link; what was checked shows no form. */
export const checkByMail = async (home: string, { id, name, province }: Checked): Promise<void> => {
  const checker = visitor(home);
  const link = await linkMailedTo(home, checkers[province] ?? "", "scores", name);
  const page = await checker.open(link);
  const form = page.forms.find(asksPoints);
  if (!form) return;
  const { checked, explained } = scoresOf(id);
  const typed = criteriaOf(form).flatMap((criterion, at): [string, string][] => [
    [`points-${criterion}`, String(checked[at] ?? "")],
    [`reason-${criterion}`, explained?.at === at ? explained.checked : ""],
  ]);
  const sent = await checker.send(page, asksPoints, Object.fromEntries(typed));
  if (sent.status >= 400) throw new Error(`not checked: ${sent.text}`);
};

/** What the appraiser types for a nominee: what was checked stands there, and stays but for what is explained. */
export const appraisedPoints =
  (nominee: string) =>
  (form: Form): Readonly<Record<string, string>> => {
    const { self, explained } = scoresOf(nominee);
    if (!explained) return {};
    const criterion = criteriaOf(form)[explained.at] ?? "";
    return {
      [`points-${criterion}`]: String(self[explained.at]),
      [`reason-${criterion}`]: explained.appraised,
    };
  };
