import { createHash } from "node:crypto";
import { packFiles } from "#functions/adapters/office/pack-zip.ts";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { submitSignedIn } from "#functions/submissions/submit-signed-in.handler.ts";
import { isPaperAward } from "#schemas/catalogue/awards.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { anAcceptedFile, stageRecordFor } from "#test/support/a-nomination.ts";
import { aNominationAtDispatch, provincialRegistry } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

export type SubmissionFixture = Awaited<ReturnType<typeof submissionFixture>>;

type Posted = { readonly fields: Readonly<Record<string, string>> | [string, string][]; readonly file?: Uint8Array };

const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

/** Serves the submission pages on the embedded table, with Kon Tum's own season and files in memory. */
export async function submissionFixture(intercept?: DatabaseInterceptor) {
  const objects = new Map<string, Uint8Array>();
  const adapters: Pick<Deps, "drawSubmission" | "files" | "makeDocument" | "makeWorkbook" | "packFiles" | "readTable"> =
    {
      files: {
        ...filesInMemory(),
        save: (ownerId, fileId, bytes) => {
          const key = `dossiers/${ownerId}/${fileId}`;
          objects.set(key, bytes);
          return Promise.resolve({ key, versionId: "v1" });
        },
        download: (key) => Promise.resolve({ bytes: objects.get(key)!, name: "", declaredType: "" }),
        computeHash: ({ key }) => Promise.resolve(sha256(objects.get(key)!)),
      },
      drawSubmission: async (content) =>
        (await import("#functions/adapters/pdf/draw-submission.ts")).drawSubmission(content),
      makeDocument: async (content) =>
        (await import("#functions/adapters/office/write-document.ts")).writeDocument(content),
      makeWorkbook: writeWorkbook,
      packFiles: (entries) => Promise.resolve(packFiles(entries)),
      readTable: readSpreadsheet,
    };
  const deps = Object.assign(await storedFixture(provincialRegistry, intercept), adapters);
  const storeFile = (ownerId: string, slot: Slot, bytes: Uint8Array) => {
    const file = anAcceptedFile(ownerId, slot, { sha256: sha256(bytes), type: "png" });
    objects.set(file.key, bytes);
    return file;
  };
  /** `address` is a submission's id with any query string, or the list's query string. */
  const request = (person: string | Viewer, address: string, posted?: Posted) => {
    const form = new URLSearchParams(posted?.fields);
    const bytes = posted?.file;
    const [id = "", query] = address.split("?");
    return submitSignedIn(
      deps,
      aSignedInRequest(typeof person === "string" ? signedInAs(person) : person, {
        method: posted ? "POST" : "GET",
        path: "/submissions",
        form,
        ...(id.startsWith("t-") && { params: { id } }),
        query: new URLSearchParams(id.startsWith("t-") ? query : address),
        ...(bytes && {
          readUpload: () => Promise.resolve({ outcome: "read", bytes, fields: form }),
        }),
      }),
    );
  };
  const uploadScan = async (id: string, slot: Slot) => {
    const submission = (await deps.submissions.find(id))!;
    await deps.submissions.save(submission, [storeFile(id, slot, Buffer.from(`${id} ${slot}`))]);
  };
  return Object.assign(deps, {
    objects,
    request,
    uploadScan,
    /** Stores a nomination that waits to be sent, with a dossier of the given files. */
    saveAtDispatch: (overrides: Partial<Nomination>, contents: readonly Uint8Array[] = []) => {
      const after = aNominationAtDispatch(overrides);
      const files = contents.map((bytes) => storeFile(after.id, "evidence", bytes));
      const content = {
        nominationId: after.id,
        number: 1,
        nomineeName: after.nominee.name,
        achievements: "",
        earlierAwards: "",
        ...(after.scoreSheet && {
          scores: after.scoreSheet.lines.map(({ criterion, self }) => ({ criterion, self })),
        }),
        fileIds: files.map(({ id }) => id),
        submittedAt: after.since,
      };
      const dossier = { ...content, hash: hashDossier({ ...content, files }, deps.hasher) };
      const stage = stageRecordFor(after, "review");
      return deps.nominations.save({ after, stage, files, dossier, events: [] });
    },
    /** Draws a proposal of one nomination, uploads its signed copy, and returns its id. */
    drawProposal: async (person: string, nomination: Nomination, fields: Readonly<Record<string, string>>) => {
      const { id, allianceId, seasonId } = nomination;
      const heading = { date: "10/10/2022", signer: "Trần Bình", signsAs: "own", listed: id };
      const to = isPaperAward(nomination.award) ? "&to=national" : "";
      const query = `?alliance=${allianceId}&season=${seasonId}&kind=proposal${to}`;
      const { headers } = await request(person, query, { fields: { ...heading, ...fields } });
      const submissionId = headers!["location"]!.split("/").at(-1)!;
      await uploadScan(submissionId, "submission-letter");
      return submissionId;
    },
  });
}
