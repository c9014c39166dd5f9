import { expect, it } from "vitest";
import { dynamoSubmissions } from "../../../../functions/adapters/dynamodb/nominations/dynamo-submissions.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { issueSubmission } from "../../../../functions/nominations/province-submission/issue-submission.ts";
import { localConfig } from "../../../../infra/local/host/local-config.ts";
import { anAcceptedFile } from "../../../support/a-nomination.ts";
import { aPageRequest } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { voteFixture } from "../../votes/vote-fixture.ts";

it("accepts a second click that read the draft before the first one issued it", async () => {
  const stored = await voteFixture();
  const submissions = dynamoSubmissions(dynamoWorkTable(localConfig.tables.work));
  const { id: nominationId, nominee } = await stored.nominate(1, "kon-tum");
  const id = anId("t", 1);
  const sha256 = "0".repeat(64);
  const file = { name: "to-trinh.pdf", mediaType: "application/pdf", key: "k", versionId: "1" };
  await submissions.save(
    {
      id,
      allianceId: "lm-kon-tum",
      seasonId: "nam-2022",
      issuer: "Liên minh Hợp tác xã tỉnh Kon Tum",
      number: 7,
      date: "2022-10-10",
      signer: { name: "Lê An", signsAs: "own" },
      entries: [{ nominationId, name: nominee.name, dossierVersion: 1 }],
      contentHash: sha256,
      drawn: { ...file, type: "pdf", sha256 },
      state: "drawn",
      createdAt: stored.clock.now(),
      version: 0,
    },
    [anAcceptedFile(id, "submission-letter", { type: "png" })],
  );
  const click = (store: typeof submissions) =>
    issueSubmission(
      { ...stored, submissions: store },
      {
        ...aPageRequest({ method: "POST", params: { id }, form: new URLSearchParams("how=scan") }),
        seats: [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "lan" }],
        through: "session",
        backUrl: "/",
      },
    );
  let first: ReturnType<typeof click> | undefined;
  const second = await click({
    ...submissions,
    isNumberTaken: async (number) => {
      await (first ??= click(submissions));
      return submissions.isNumberTaken(number);
    },
  });
  const events = await stored.nominations.listEvents(nominationId);
  await stored.close();
  expect([(await first)?.status, second.status]).toEqual([303, 303]);
  expect(events.filter(({ kind }) => kind === "submission-issued")).toHaveLength(1);
});
