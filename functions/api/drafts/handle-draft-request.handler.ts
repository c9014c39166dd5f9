import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { defineOperation, type Operation } from "../operation.ts";
import { apiHandler } from "../serve-operations.ts";
import { createDraft, createUpload, describeDraft, type DraftDeps, submitDraft } from "./draft-acts.ts";
import { draftOperations } from "./draft-operations.ts";
import { loadDraftResponse } from "./load-draft.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.executions,
  providers.files,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.uploadInbox,
];

export function listDraftOperations(deps: DraftDeps): Operation[] {
  const { create, show, describe, upload, submit } = draftOperations;
  return [
    defineOperation({ ...create, act: (_, viewer, body) => createDraft(deps, viewer, body) }),
    defineOperation({ ...show, for: "signed-in", act: ({ id }, viewer) => loadDraftResponse(deps, viewer, id) }),
    defineOperation({ ...describe, act: ({ id }, viewer, body) => describeDraft(deps, viewer, id, body) }),
    defineOperation({ ...upload, act: ({ id }, viewer, body) => createUpload(deps, viewer, id, body) }),
    defineOperation({ ...submit, act: ({ id }, viewer, body) => submitDraft(deps, viewer, id, body) }),
  ];
}

export const handler = apiHandler("handle-draft-request", () => inject(dependencies, listDraftOperations)(undefined));
