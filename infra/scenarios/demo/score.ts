import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { type Form, signedInBrowser, createBrowser } from "./browser.ts";
import { demoUsers } from "./demo-users.ts";
import { waitForEmailedLink } from "./mailbox.ts";

const folder = join(import.meta.dirname, "data/scores");
const Points = z.array(z.int());

/**
 * The nominees' sample points per criterion. `explained` is a criterion, by index, on which the checker and the
 * appraiser disagree.
 */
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

function readSampleScores(nominee: string) {
  const text = readFileSync(join(folder, "points.json"), "utf8");
  const { evidence, nominees } = Scores.parse(JSON.parse(text));
  const scores = nominees[nominee];
  if (!scores) throw new Error(`points.json has no entry for ${nominee}`);
  return { ...scores, evidence };
}

/** Returns the criteria that a form has points fields for, in order. */
const criteriaOf = ({ fields }: Pick<Form, "fields">): string[] =>
  [...fields.keys()].flatMap((name) => (name.startsWith("points-") ? [name.slice(7)] : []));

const hasPointsFields = (form: Form) => criteriaOf(form).length > 0;

/** Uploads the cluster's scoring scale as its leader. Does nothing once points have been given. */
export async function uploadScoringScale(baseUrl: string, year: number): Promise<void> {
  const leader = await signedInBrowser(baseUrl, demoUsers.voters["Gia Lai"]);
  const page = await leader.open(`/registry/clusters/${year}/tay-nguyen/scale`);
  const form = page.forms.findLast(({ multipart }) => multipart);
  if (!form) return;
  const uploaded = await leader.upload(form, {
    fileName: "thang-diem.csv",
    mediaType: "text/csv",
    bytes: readFileSync(join(folder, "scale.csv")),
  });
  if (uploaded.status >= 400) throw new Error(`Uploading the scoring scale failed: ${uploaded.text}`);
}

/** Submits a unit's self-scores. Does nothing if its cluster has no scale. */
export async function submitSelfScores(
  baseUrl: string,
  id: string,
  { officer, nominee }: { readonly officer: string; readonly nominee: string },
): Promise<void> {
  const unit = await signedInBrowser(baseUrl, officer);
  const page = await unit.open(`/nominations/${id}/scores`);
  const form = page.forms.find(hasPointsFields);
  if (!form) return;
  const { reached, self, evidence } = readSampleScores(nominee);
  const entries = criteriaOf(form).flatMap((criterion, index): [string, string][] => [
    [`reached-${criterion}`, reached[index] ?? ""],
    [`points-${criterion}`, String(self[index] ?? "")],
    [`evidence-${criterion}`, evidence[index] ?? ""],
  ]);
  const scored = await unit.send(page, hasPointsFields, Object.fromEntries(entries));
  if (scored.status >= 400) throw new Error(`Saving the self-scores of ${id} failed: ${scored.text}`);
}

/** The reviewer who cross-checks each province's scores: that of the next province in the cluster. */
const checkers: Readonly<Record<string, string>> = {
  "Kon Tum": demoUsers.reviewerIn["Gia Lai"],
  "Gia Lai": demoUsers.reviewerIn["Đắk Lắk"],
  "Đắk Lắk": demoUsers.reviewerIn["Đắk Nông"],
  "Đắk Nông": demoUsers.reviewerIn["Lâm Đồng"],
  "Lâm Đồng": demoUsers.reviewerIn["Kon Tum"],
};

type NomineeRef = { readonly id: string; readonly name: string; readonly province: string };

/**
 * Cross-checks a nominee's scores as another alliance, through the emailed link. Does nothing if they are already
 * checked.
 */
export async function crossCheckByMail(baseUrl: string, { id, name, province }: NomineeRef): Promise<void> {
  const checker = createBrowser(baseUrl);
  const link = await waitForEmailedLink(baseUrl, checkers[province] ?? "", "scores", name);
  const page = await checker.open(link);
  const form = page.forms.find(hasPointsFields);
  if (!form) return;
  const { checked, explained } = readSampleScores(id);
  const entries = criteriaOf(form).flatMap((criterion, index): [string, string][] => [
    [`points-${criterion}`, String(checked[index] ?? "")],
    [`reason-${criterion}`, explained?.at === index ? explained.checked : ""],
  ]);
  const sent = await checker.send(page, hasPointsFields, Object.fromEntries(entries));
  if (sent.status >= 400) throw new Error(`Cross-checking the scores of ${id} failed: ${sent.text}`);
}

/**
 * Returns the fields that the appraiser changes for a nominee. The cross-checked points are prefilled; only the
 * disputed criterion is overridden.
 */
export const appraisalFieldsFor =
  (nominee: string) =>
  (form: Form): Readonly<Record<string, string>> => {
    const { self, explained } = readSampleScores(nominee);
    if (!explained) return {};
    const criterion = criteriaOf(form)[explained.at] ?? "";
    return {
      [`points-${criterion}`]: String(self[explained.at]),
      [`reason-${criterion}`]: explained.appraised,
    };
  };
