import { createHash } from "node:crypto";
import { confirmCopy } from "#functions/decisions/external/confirm-copy.handler.ts";
import { fileCopy } from "#functions/decisions/external/file-copy.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { addToDecision } from "#functions/nominations/documents/decision-copy.ts";
import type { Decision } from "#schemas/decision.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

type Fields = Readonly<Record<string, string>>;

const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

/** An office that signs outside the system: the desk files each paper, and the administrator confirms it. */
export async function officeFixture() {
  const stored = new Map<string, Uint8Array>();
  const lockedCopies = new Set<string>();
  const store = (bytes: Uint8Array) => {
    stored.set(sha256(bytes), bytes);
    return { key: sha256(bytes), versionId: "1" };
  };
  const deps = await decisionFixture();
  Object.assign(deps, {
    mode: "external",
    signedCopies: {
      lock: (_upload: unknown, hash: string) => Promise.resolve(lockedCopies.add(hash)),
      isIntact: (hash: string) => Promise.resolve(lockedCopies.has(hash)),
    },
    files: {
      ...filesInMemory(),
      save: (_owner: string, _id: string, bytes: Uint8Array) => Promise.resolve(store(bytes)),
      download: (key: string) => Promise.resolve({ bytes: stored.get(key) }),
      computeHash: ({ key }: { key: string }) => Promise.resolve(key),
    },
  });

  const upload = (id: string, bytes: Uint8Array): DossierFile => ({
    ...store(bytes),
    id: deps.random.id("f"),
    nominationId: id,
    slot: "evidence",
    name: "da-ky.pdf",
    size: bytes.length,
    receivedAt: deps.clock.now(),
    state: "accepted",
    type: "pdf",
    mediaType: "application/pdf",
    sha256: sha256(bytes),
    pages: 1,
    removed: false,
  });

  const approve = async (draft?: Decision) => {
    const decision = draft ?? (await deps.draft([await deps.nominate()]));
    const { id } = decision;
    await approveDecision(deps, decision, anApproval(deps.clock.now()));
    const request = (who: string, fields?: Fields) =>
      aSignedInRequest(signedInAs(who), {
        params: { id },
        method: fields ? "POST" : "GET",
        form: new URLSearchParams(fields),
      });
    const desk = async (fields?: Fields) =>
      parsePage(await fileCopy(deps, { ...request("desk", fields), params: { id } }));
    const confirmer = async (fields?: Fields) =>
      parsePage(await confirmCopy(deps, { ...request("admin", fields), params: { id } }));
    const entryOf = (number: string) => ({ number, date: number && toLocalDate(deps.clock.now()) });
    const draw = (number: string, fields?: Fields) => desk({ ...entryOf(number), action: "draw", ...fields });
    return {
      id,
      desk,
      confirmer,
      draw,
      /** Makes the copy to sign. An empty number leaves it blank. */
      download: async (number: string) => {
        await draw(number);
        return stored.get((await deps.getDecision(id)).external!.drawn!.key)!;
      },
      send: async (bytes: Uint8Array, number: string, fields?: Fields) => {
        await addToDecision(deps, upload(id, bytes));
        return desk({ ...entryOf(number), action: "send", sha256: sha256(bytes), ...fields });
      },
      /** Confirms the filed copy, and runs the workflow's steps. */
      publish: async () => {
        const { number, date } = (await deps.getDecision(id)).external!.entry!;
        const { hidden } = await confirmer();
        const shown = { sha256: hidden("sha256"), findings: hidden("findings") };
        await confirmer({ answer: "approve", number: String(number), date, ...shown });
        await issueDecision(deps, { decisionId: id });
        await publishDecision(deps, { decisionId: id });
      },
    };
  };

  const verify = async (number: string, year = "2022") => {
    const request = aPageRequest({ params: { number, year } });
    const page = parsePage(await verifyDecision(deps, request));
    const { body } = page.status === 200 ? await verifyDecision(deps, { ...request, wantsJson: true }) : { body: "{}" };
    return {
      ...page,
      json: JSON.parse(String(body)) as Record<string, unknown>,
    };
  };

  return Object.assign(deps, { approve, verify, upload, lockedCopies });
}
