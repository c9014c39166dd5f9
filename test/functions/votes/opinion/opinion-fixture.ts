import { s3DossierFiles } from "#functions/adapters/s3/s3-dossier-files.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import { checkFile } from "#functions/nominations/documents/check-file.handler.ts";
import type { DossierFileStore } from "#functions/ports/files.ts";
import { enterOpinionRoute } from "#functions/votes/opinion/enter-opinion.handler.ts";
import { listOpinions } from "#functions/votes/opinion/list-opinions.handler.ts";
import { showOwnOpinion } from "#functions/votes/opinion/show-own-opinion.handler.ts";
import type { FileInspection } from "#schemas/files/inspection.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import type { voteFixture } from "../vote-fixture.ts";

const session = anId("s", 1);

/**
 * Creates helpers that drive the written-opinion pages of a vote fixture, with an in-memory file
 * store.
 */
export const createOpinionFixture = (deps: Awaited<ReturnType<typeof voteFixture>>) => {
  const store = new Map<string, string>();
  const files: DossierFileStore = {
    ...s3DossierFiles("dossiers", systemRandom),
    download: (key) => {
      const name = store.get(key);
      return Promise.resolve(name === undefined ? undefined : { bytes: Buffer.from(name), name, declaredType: "" });
    },
    save: (owner, file, bytes) => {
      const key = `dossiers/${owner}/${file}`;
      store.set(key, Buffer.from(bytes).toString());
      return Promise.resolve({ key, versionId: "checked" });
    },
    createViewUrl: ({ key, versionId }) => Promise.resolve(`https://store.example/${key}?versionId=${versionId}`),
  };

  const buildRequest = async (
    viewer: string,
    member: string,
    fields?: Record<string, string>,
    options: { readonly query?: string; readonly scan?: boolean } = {},
  ) => {
    const person = (await deps.registry.findPerson(viewer))!;
    const seats = await deps.registry.listSeatsByPerson(viewer, "2022-10-10");
    const path = `/sessions/${session}/opinions/${member}${options.scan === true ? "/scan" : ""}${options.query === undefined ? "" : `?${options.query}`}`;
    return {
      method: fields ? ("POST" as const) : ("GET" as const),
      path,
      params: { id: session, person: member },
      query: new URLSearchParams(options.query ?? ""),
      form: new URLSearchParams(fields ?? {}),
      viewer: { person, seats },
      pageContext: { language: "vi" as const, path, csrfToken: "nonce", mock: true },
    };
  };
  const entryPage = async (...args: Parameters<typeof buildRequest>) =>
    enterOpinionRoute({ ...deps, files }, await buildRequest(...args));

  const loadUsualUploader = async () => {
    const { body, allianceId, openedBy } = (await deps.sessions.find(session))!;
    return body === "cluster" && allianceId === undefined ? "an-lam-dong" : openedBy;
  };

  let uploads = 0;
  /** Uploads a scan and runs the file check twice. Returns both outcomes, which should be equal. */
  const uploadScan = async (
    member: string,
    name: string,
    overrides: Partial<FileInspection> = {},
    mode?: "add",
    by?: string,
  ) => {
    const target = { sessionId: session, personId: member, uploadedBy: by ?? (await loadUsualUploader()) };
    const form = await files.createOpinionUploadForm(target, "https://suyton.example/back", mode);
    const key = form.fields["key"] ?? "";
    store.set(key, name);
    const inspected = {
      outcome: "accepted",
      type: "pdf",
      mediaType: "application/pdf",
      pages: 1,
      size: 7,
      sha256: "b".repeat(64),
      ...overrides,
    } as FileInspection;
    const check = checkFile.bind(undefined, {
      ...deps,
      files,
      inspector: () => Promise.resolve(inspected),
    });
    const event = { bucket: "dossiers", key, versionId: `v${(uploads += 1)}` };
    const first = await check(event);
    const again = await check(event);
    return [first.outcome, again.outcome];
  };
  const scanId = async (member: string) =>
    (await deps.opinionScans.listByMember(session, member)).findLast(({ state }) => state === "accepted")?.id ?? "";
  const submitReading = async (viewer: string, member: string, answers: Record<string, string>) =>
    entryPage(viewer, member, { step: "record", scan: await scanId(member), ...answers });

  return {
    entryPage,
    files,
    uploadScan,
    scanId,
    submitReading,
    list: async (viewer: string) => String((await listOpinions(deps, await buildRequest(viewer, viewer))).body),
    /** Requests the page that shows a member the opinion entered for them. */
    memberPage: (member: string) => showOwnOpinion(deps, aBallotRequest(deps.ballotToken(member))),
    /** Uploads a scan and submits matching first and second readings. Returns both status codes. */
    enterAndConfirm: async (member: string, answers: Record<string, string>) => {
      await uploadScan(member, `${member}.pdf`);
      const entered = await submitReading("an-lam-dong", member, answers);
      const compared = await submitReading("desk", member, answers);
      return [entered.status, compared.status];
    },
  };
};
