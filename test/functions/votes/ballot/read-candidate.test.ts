import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { Altered, NotFound } from "#functions/platform/pure/errors.ts";
import { showCandidateDossier } from "#functions/votes/ballot/show-candidate-dossier.handler.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";
import { voteFixture } from "../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const id = anId("n", 1);

const aFile = (number: number, name: string): AcceptedFile => ({
  id: anId("f", number),
  nominationId: id,
  slot: "achievement-report",
  name,
  size: 1000,
  receivedAt: "2022-09-01T01:00:00.000Z",
  state: "accepted",
  type: "pdf",
  mediaType: "application/pdf",
  sha256: "a".repeat(64),
  pages: 3,
  key: `dossiers/${id}/${anId("f", number)}`,
  versionId: `version ${number}`,
  removed: number === 1,
});

beforeEach(async () => {
  deps = await voteFixture();
  const before = await deps.nominate(1, "kon-tum");
  const files = [aFile(1, "bao-cao.pdf"), aFile(2, "ban-moi.pdf")];
  const content = {
    nominationId: id,
    number: 1,
    nomineeName: before.nominee.name,
    achievements: "Doanh thu tăng 20%",
    earlierAwards: "",
  };
  const hash = hashDossier({ ...content, files: files.slice(0, 1) }, deps.hasher);
  await deps.nominations.save({
    before,
    after: { ...before, dossierHash: hash },
    events: [
      {
        kind: "office-asked",
        at: before.createdAt,
        actor: { kind: "system" },
        facts: { office: "Chi cục Thuế", question: "?", due: "2022-10-07T16:59:59.999Z" },
      },
    ],
    files,
    dossier: { ...content, hash, fileIds: [anId("f", 1)], submittedAt: before.createdAt },
  });
  await deps.registry.savePledge(
    {
      campaignId: "phong-trao",
      year: 2022,
      organisationId: "htx-kon-tum",
      version: 0,
      name: "HTX kon-tum",
      allianceId: "lm-kon-tum",
      titles: ["FLAG_VCA"],
      targets: [{ name: "Thành viên mới", unit: "người", figure: 45 }],
      signed: { personId: "an", name: "An", position: "Giám đốc", at: before.createdAt },
    },
    undefined,
  );
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
});
afterEach(() => deps.close());

const read = (params: Record<string, string>) =>
  showCandidateDossier(
    stubDeps({
      ...deps,
      files: { createViewUrl: (file) => Promise.resolve(`https://store/${file.versionId}`) },
    }),
    { ...aBallotRequest(deps.ballotToken("an-gia-lai")), params },
  );

describe("a nominee's dossier opened through a ballot link", () => {
  it("shows the version listed in the session, with past awards", async () => {
    const { status, body } = await read({ id });
    expect(status).toBe(200);
    expect(body).toContain("Doanh thu tăng 20%");
    expect(body).toContain("bao-cao.pdf");
    expect(body).not.toContain("ban-moi.pdf");
    expect(body).toContain("Đã được tặng 1 lần: Bằng khen của Ban Chấp hành");
    expect(body).toContain("Thành viên mới (người)");
    expect(body).toContain("Quá hạn, cơ quan chưa trả lời");
  });

  it("redirects to a file of that version and rejects other files", async () => {
    const opened = await read({ id, file: anId("f", 1) });
    expect([opened.status, opened.headers?.["location"]]).toEqual([303, "https://store/version 1"]);
    await expect(read({ id, file: anId("f", 2) })).rejects.toThrow(NotFound);
  });

  it("serves no file after a file record was tampered with", async () => {
    const nomination = (await deps.nominations.find(id))!;
    const save = (file: AcceptedFile) =>
      deps.nominations.save({ before: nomination, after: nomination, events: [], files: [file] });
    await save({ ...aFile(1, "bao-cao.pdf"), sha256: "b".repeat(64) });
    await expect(read({ id, file: anId("f", 1) })).rejects.toThrow(Altered);
  });

  it("is not found for a nominee who is not on the list", async () => {
    await expect(read({ id: anId("n", 2) })).rejects.toThrow(NotFound);
  });
});
