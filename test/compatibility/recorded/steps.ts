import { readdirSync, readFileSync } from "node:fs";
import * as z from "zod";

const RequestStep = z.object({
  /** The signed-in person's address. Absent for an anonymous visitor. */
  as: z.string().optional(),
  method: z.enum(["GET", "POST"]),
  /** `{name}` stands for an emailed token, or for a hash or id that an earlier response named. */
  path: z.string(),
  accept: z.string().optional(),
  /** null stands for the value in the served form, and `{code}` for the latest emailed code. */
  fields: z.record(z.string(), z.union([z.string(), z.array(z.string()), z.null()])).optional(),
  /** Only a text file keeps its content. `slot` selects one of a page's upload forms. */
  file: z
    .object({
      name: z.string(),
      type: z.string(),
      text: z.string().optional(),
      slot: z.string().optional(),
    })
    .optional(),
  status: z.number(),
});
export type RequestStep = z.infer<typeof RequestStep>;

/** Names the token of an emailed link. `about` is the nominee, if the email concerns only one. */
const LinkStep = z.object({
  link: z.string(),
  kind: z.string(),
  to: z.string(),
  about: z.string().optional(),
});
export type LinkStep = z.infer<typeof LinkStep>;

const Step = z.union([RequestStep, LinkStep, z.object({ clock: z.string() })]);
export type Step = z.infer<typeof Step>;

export const readRecording = (release: string): Step[] =>
  readFileSync(new URL(`${release}.jsonl`, import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => Step.parse(JSON.parse(line)));

export const Mails = z.array(z.object({ to: z.string(), subject: z.string(), text: z.string() }));

export const uploadPath = "/suy-ton-dossiers";

export const listRecordedReleases = (): string[] =>
  readdirSync(import.meta.dirname).flatMap((file) => /^.+(?=\.jsonl$)/u.exec(file)?.[0] ?? []);
