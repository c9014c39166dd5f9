import * as z from "zod";
import { NationalAwardCodeSchema, SlotSchema } from "#schemas/catalogue-codes.ts";
import type { TextField } from "#schemas/nominations/dossier-texts.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { OperationDescription } from "../operation.ts";

/** The `who` that each field belongs to. With another, the field would be ignored and the wrong nominee named. */
const whoOfField = { teamName: "team", personName: "person", salutation: "person", position: "person" };

/** Some keyboards and systems write an accent as a character of its own. */
const composeAccents = (value: unknown): unknown => (typeof value === "string" ? value.normalize("NFC") : value);

export const NewDraft = z
  .strictObject({
    externalId: z
      .string()
      .min(1)
      .max(200)
      .describe("Your own id of the dossier. Within one unit and season, it always finds the same dossier"),
    season: Slug.describe("The id of a season from `/seasons`"),
    award: NationalAwardCodeSchema.describe("One of the season's awards"),
    who: z.enum(["unit", "team", "person"]).describe("Who is nominated: the whole unit, a team in it, or a person"),
    organisation: Slug.optional().describe("The id of the nominating unit. Needed only by an officer of several units"),
    teamName: z.string().optional().describe("Required for a team"),
    personName: z.string().optional().describe("Required for a person: the full name"),
    salutation: z
      .preprocess(composeAccents, z.enum(["Ông", "Bà"]))
      .optional()
      .describe("How documents address a person: Mr or Ms"),
    position: z.string().optional().describe("Required for a person: the position in the unit"),
  })
  .superRefine((draft, context) => {
    for (const [name, who] of Object.entries(whoOfField)) {
      if (name in draft && draft.who !== who)
        context.addIssue({ code: "custom", path: [name], message: `Expected only if \`who\` is \`${who}\`` });
    }
  });
export type NewDraft = z.infer<typeof NewDraft>;

/** The texts that a program cannot send. `DraftChange` must take every other. */
type PageOnlyText = "achievements" | "earlierAwards";

export const DraftChange = z
  .strictObject({
    merit: z
      .string()
      .trim()
      .min(1)
      .optional()
      .describe(`What the nominee has achieved, in Vietnamese and at most ${maxMeritChars} characters`),
    dismiss: Id.optional().describe(
      "The `id` of a file in `refused`, which then no longer stops the submission. If it kept a place among a paper’s pages, the paper goes on without that page",
    ),
  } satisfies Record<Exclude<TextField, PageOnlyText> | "dismiss", z.ZodType>)
  .refine(
    ({ dismiss, ...texts }) => (Object.keys(texts).length === 0) !== (dismiss === undefined),
    "Send either `merit` or `dismiss`",
  );
export type DraftChange = z.infer<typeof DraftChange>;

export const NewUpload = z.strictObject({
  slot: SlotSchema.describe("The paper that the file is. `/awards` lists each award's papers"),
  // S3 takes 2 KB of metadata, and a character may need nine bytes there.
  name: z.string().trim().min(1).max(200).describe("The file's name, as reviewers will see it"),
  append: z
    .boolean()
    .optional()
    .describe("Adds the file as the paper's next page. Otherwise it replaces the paper. Evidence is always added"),
});
export type NewUpload = z.infer<typeof NewUpload>;

export const Submission = z.strictObject({
  version: z
    .int()
    .nonnegative()
    .describe("The `version` that you last read. If the dossier has changed since, you get 409"),
  reply: z.string().trim().optional().describe("What was changed. Required after a return, and refused before one"),
});
export type Submission = z.infer<typeof Submission>;

const slot = SlotSchema.describe("The paper that the file was sent as");
const text = z.string().describe("The cause, in English");

export const DraftResponse = z.object({
  id: Id.describe("Also the id in `/nominations/{id}`"),
  reference: z.string().optional().describe("The short number that people quote, such as `26-0412`"),
  state: Nomination.shape.state.describe("Only a `draft` or a `returned` dossier can be changed and submitted"),
  version: z.int().describe("Rises with every change, also when a file has been checked"),
  checking: z
    .array(z.object({ slot: slot.optional(), name: z.string() }))
    .describe("The uploads that are still being checked. Read again until there are none"),
  missing: z
    .object({
      fields: z.array(z.string()).describe("Empty texts. Sending `merit` fills `achievements`"),
      papers: z
        .array(SlotSchema)
        .describe("Required papers that have no accepted file, and papers with a gap among their pages"),
    })
    .describe("What must be added before submission"),
  obstacles: z
    .array(z.object({ kind: z.string().describe("The rule's code, such as `season-closed`"), text }))
    .describe("The rules that stop the submission"),
  refused: z
    .array(z.object({ id: Id, slot, name: z.string(), reason: z.string().describe("The cause's code"), text }))
    .describe(
      "Files that failed their check and stop the submission. Upload the paper again, or send the `id` as `dismiss`. Refused evidence must be dismissed",
    ),
  page: z.string().describe("The path of the dossier's page"),
});
export type DraftResponse = z.infer<typeof DraftResponse>;

export const UploadResponse = z.object({
  url: z.string().describe("Where to POST a `multipart/form-data` form, without the API key. Success is 204"),
  fields: z.record(z.string(), z.string()).describe("The form's fields. Send them all, and then the file as `file`"),
  maxBytes: z.int().positive().describe("The size of the largest file that is accepted"),
});
export type UploadResponse = z.infer<typeof UploadResponse>;

const params = z.strictObject({ id: Id });
const write = { method: "POST", for: "submitting-key" } as const;

/** Apart from their code, because the function that serves the OpenAPI document may not write. */
export const draftOperations = {
  create: {
    ...write,
    name: "createDraft",
    path: toApiPath(routes.apiDrafts),
    summary: {
      vi: "Lập hồ sơ nháp cho đơn vị của mình",
      en: "Creates a draft for the officer’s unit. A repeat returns the same dossier in its present state, and corrects nothing in it. It may name the nominee as the first request did, or as corrected on the page since. Another nominee or award under the same `externalId` gets 409",
    },
    params: z.strictObject({}),
    body: NewDraft,
    answer: DraftResponse,
  },
  show: {
    method: "GET",
    for: "signed-in",
    name: "showDraft",
    path: toApiPath(routes.apiDraft),
    summary: {
      vi: "Hồ sơ của đơn vị mình còn thiếu gì để nộp",
      en: "Returns what a dossier of the officer’s unit still needs. It is ready once `checking`, `missing`, `obstacles` and `refused` are all empty",
    },
    params,
    answer: DraftResponse,
  },
  describe: {
    ...write,
    name: "describeDraft",
    path: toApiPath(routes.apiDraft),
    summary: {
      vi: "Ghi trích ngang thành tích, hoặc bỏ qua một tệp bị từ chối",
      en: "Sets the merit line, or dismisses a refused file. Send one of the two. The line stands for the achievements until somebody types those on the pages. Only while it does so, a new line removes the report and letter that the unit’s head has confirmed",
    },
    params,
    body: DraftChange,
    answer: DraftResponse,
  },
  upload: {
    ...write,
    name: "createUpload",
    path: toApiPath(routes.apiDraftUploads),
    summary: {
      vi: "Lấy biểu mẫu để tải một tệp lên",
      en: "Returns a signed form for one file. Use it within an hour. The file is then checked, and appears in `checking` meanwhile",
    },
    params,
    body: NewUpload,
    answer: UploadResponse,
  },
  submit: {
    ...write,
    name: "submitDraft",
    path: toApiPath(routes.apiDraftSubmit),
    summary: {
      vi: "Nộp hồ sơ, hoặc nộp lại hồ sơ bị trả lại",
      en: "Submits a draft, or resubmits a returned dossier. A repeat changes nothing, and answers with the present `state`, which is `closed` after a withdrawal. While a file is being checked, the answer is 409. On the dossier’s last day that request is noted and counts as on time, if no file is refused and nothing else is missing, so submit before you poll. Before nominating a person, the unit must tell them that their data is submitted, and show them the notice at `/privacy`",
    },
    params,
    body: Submission,
    answer: DraftResponse,
  },
} as const satisfies Readonly<Record<string, OperationDescription>>;

function toApiPath({ pattern }: { readonly pattern: string }): string {
  return pattern.slice(routes.api().length);
}
