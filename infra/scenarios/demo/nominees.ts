import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { getAward, type AwardCode } from "#schemas/catalogue/awards.ts";
import { isGeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { DossierFile } from "./sample-documents.ts";
import type { NominationInput } from "./steps/nominate.ts";

const DemoNominee = z.object({
  id: z.string(),
  name: z.string(),
  kind: z.enum(["provincial-alliance", "cooperative"]),
  province: z.string(),
  /** `sample` nominees were not candidates in the real vote; their documents are marked as samples throughout. */
  standing: z.enum(["put-forward", "sample"]),
  /** An invented person with an undeliverable address. */
  contact: z.object({ email: z.email().endsWith(".example") }),
  /** Published facts with the document that states them. */
  sourced: z.array(z.object({ text: z.string(), source: z.string() })),
  /** Sample text. */
  achievements: z.array(z.string()),
  /** A sample merit line. */
  merit: z.string().optional(),
  /** Sample decisions, in the form in which real ones are cited. */
  earlierAwards: z.array(z.object({ title: z.string(), number: z.string(), date: z.iso.date(), issuer: z.string() })),
  /** Sample answers from which the report is generated, instead of being uploaded. */
  report: z
    .object({
      about: z.string(),
      methods: z.string(),
      figures: z.record(z.string(), z.string()),
      head: z.object({ name: z.string(), email: z.email().endsWith(".example") }),
    })
    .optional(),
});
export type DemoNominee = z.infer<typeof DemoNominee>;

/** Reads the demo's nominees: three from the published source, then three samples. */
export function readDemoNominees(): readonly DemoNominee[] {
  const file = join(import.meta.dirname, "data/nominees.json");
  return z.array(DemoNominee).parse(JSON.parse(readFileSync(file, "utf8")));
}

export function buildNominationInput(
  nominee: DemoNominee,
  season: string,
  award: AwardCode,
  dossier: readonly DossierFile[],
): NominationInput {
  const { required, optional } = getAward(award);
  const slots: readonly string[] = [...required, ...optional];
  return {
    name: nominee.name,
    officer: nominee.contact.email,
    season,
    award,
    achievements: toBulletList([...nominee.sourced.map(({ text }) => text), ...nominee.achievements]),
    earlierAwards: toBulletList(
      nominee.earlierAwards.map(
        ({ title, number, date, issuer }) =>
          `${title}, Quyết định số ${number}, ngày ${date.split("-").reverse().join("/")}, ${issuer}`,
      ),
    ),
    files: dossier
      .filter(({ slot }) => slots.includes(slot))
      .filter(({ slot }) => !nominee.report || !isGeneratedSlot(slot)),
    merit: nominee.merit,
    report: nominee.report,
    ...(required.includes("score-sheet") && { scoredAs: nominee.id }),
  };
}

const toBulletList = (lines: readonly string[]) => lines.map((line) => `- ${line}`).join("\n");
