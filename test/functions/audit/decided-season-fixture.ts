import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DeleteCommand, DynamoDBDocumentClient, GetCommand, PutCommand } from "@aws-sdk/lib-dynamodb";
import { sha256Hex, type ItemKey } from "#functions/adapters/dynamodb/keys.ts";
import type { dynamoNominations } from "#functions/adapters/dynamodb/nominations/dynamo-nominations.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { lockedFileReceipts } from "#functions/adapters/s3/locked-file-receipts.ts";
import { lockedIssuedIndex, lockedNumberRegister } from "#functions/adapters/s3/locked-registers.ts";
import { s3Checkpoints } from "#functions/adapters/s3/s3-checkpoints.ts";
import { s3DecisionArchive } from "#functions/adapters/s3/s3-decision-archive.ts";
import { s3DossierFiles } from "#functions/adapters/s3/s3-dossier-files.ts";
import { s3LockedTexts } from "#functions/adapters/s3/s3-locked-texts.ts";
import { s3ParticipationLog } from "#functions/adapters/s3/s3-participation-log.ts";
import { kmsDecisionSigner } from "#functions/adapters/signature/kms-decision-signer.ts";
import { kmsKeyFingerprintLoader } from "#functions/adapters/signature/kms-signer.ts";
import { readDecisionData } from "#functions/adapters/signature/read-decision-data.ts";
import { createSignatureReader } from "#functions/adapters/signature/read-signature.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { draftDecisions } from "#functions/decisions/draft/draft-decisions.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { fingerprintDraft } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { manifest } from "#functions/manifest.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { writeAuditCheckpoint } from "#functions/platform/audit-checkpoint.ts";
import { buildBallotCastMail } from "#functions/votes/ballot/ballot.mails.ts";
import { submitBallot } from "#functions/votes/ballot/submit-ballot.ts";
import { announceResult } from "#functions/votes/results/announce-result.handler.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { operator } from "#infra/local/access.ts";
import { createAwsRequester } from "#infra/local/aws-call.ts";
import { databaseGlobalKey } from "#infra/local/emulators/dynamodb/in-process-client.ts";
import { startHost } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { BallotAnswer, VoteChoice } from "#schemas/votes/ballot-answer.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";
import { storedMailQueue } from "#test/support/mail-queue.ts";
import { fakeOutbox } from "#test/support/outbox.ts";
import { realStores } from "#test/support/stored-fixture.ts";
import { stubDeps } from "#test/support/stub-deps.ts";
import { seedNominationAtCouncil } from "./new-nomination.ts";

const registryFile = RegistryFile.parse({
  people: [{ id: "chu-tich", name: "Nguyễn Văn Ký", email: "chu-tich@vca.example" }],
  roles: [{ ...signingSeat, personId: "chu-tich", from: "2020-01-01" }],
  seasons: [
    {
      id: "nam-2022",
      kind: "annual",
      name: "Năm 2022",
      year: 2022,
      campaignId: "phong-trao",
      opens: "2022-01-01",
      closes: "2022-12-31",
      awards: ["FLAG_VCA"],
    },
  ],
});

/** Transforms a table item. Returning undefined deletes it. */
type ItemChange = (item: Record<string, unknown>) => Record<string, unknown> | undefined;

const keptBack = {
  reason: "Chưa đủ điều kiện",
  nominees: [{ nominationId: anId("n", 9), name: "HTX số 9" }],
};
const cancelledBefore = [
  {
    by: "thu-ky",
    at: "2022-10-09T01:00:00.000Z",
    reason: "Nhầm danh sách",
    cast: 1,
    title: "Phiên trước",
  },
];

/** The ballots of the five members who vote, one letter per nominee; `-` marks a recusal. */
const votes = ["-yn", "yyn", "yyr", "yya", "yyn"];
const choices: Record<string, VoteChoice> = {
  y: "agree",
  n: "disagree",
  r: "return",
  a: "abstain",
};

/**
 * Starts a local host with only the VerifyRecord function and seeds it with a completed season:
 * three nominees, six members of whom five voted, and one decision honouring two nominees. The data
 * is written by the real adapters and workflow steps.
 */
export const startDecidedSeason = async () => {
  const folder = await mkdtemp(join(tmpdir(), "suy-ton-verify-"));
  const functions = { VerifyRecord: manifest.VerifyRecord };
  const host = await startHost({ dataDir: folder, port: 0, functions, env: {} });
  const { accessKeyId, secretAccessKey } = host.access.credentialsFor(operator);
  const originalEnv = { ...process.env };
  Object.assign(process.env, {
    AWS_REGION: localConfig.region,
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_ENDPOINT_URL_DYNAMODB: host.endpoints.dynamodb,
    AWS_ENDPOINT_URL_S3: host.endpoints.s3,
    AWS_ENDPOINT_URL_KMS: host.endpoints.kms,
  });
  const database = { url: host.endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" };
  const request = createAwsRequester(database, host.access);
  Reflect.set(globalThis, databaseGlobalKey, async (operation: string, input: unknown) => {
    const { status, body } = await request(operation, input);
    return { status, body: JSON.parse(body) as unknown };
  });

  let now = "2022-10-10T01:00:00.000Z";
  const clock = { now: () => now };
  const lockedTexts = s3LockedTexts(localConfig.buckets.decisions, {
    now: () => new Date().toISOString(),
  });
  const deps = stubDeps({
    numbers: lockedNumberRegister(lockedTexts),
    receipts: lockedFileReceipts(lockedTexts, {
      sign: kmsRecordSigner(localConfig.keys.checkpoints),
      check: kmsRecordVerifierLoader(localConfig.keys.checkpoints),
    }),
    issued: lockedIssuedIndex(lockedTexts),
    ...realStores(clock),
    ...fakeOutbox(clock, storedMailQueue(dynamoWorkTable(localConfig.tables.work), clock)).parts,
    drawDecision,
    sign: kmsDecisionSigner(localConfig.keys.decisions),
    participationLog: s3ParticipationLog(localConfig.buckets.decisions, {
      sign: kmsRecordSigner(localConfig.keys.stamps),
      check: kmsRecordVerifierLoader(localConfig.keys.stamps),
    }),
    files: s3DossierFiles(localConfig.buckets.dossiers, systemRandom),
    archive: s3DecisionArchive(localConfig.buckets.decisions),
    checkpoints: s3Checkpoints(localConfig.buckets.decisions, {
      sign: kmsRecordSigner(localConfig.keys.checkpoints),
      check: kmsRecordVerifierLoader(localConfig.keys.checkpoints),
    }),
    extractDecisionData: readDecisionData,
    readSignature: createSignatureReader(() => Promise.resolve(undefined)),
    signingKey: kmsKeyFingerprintLoader(localConfig.keys.decisions),
  });
  await deps.importRegistryFile(registryFile);

  const nominees = [];
  for (const number of [1, 2, 3]) {
    const text = `Báo cáo ${number}`;
    const fileKey = [anId("n", number), anId("f", number)] as const;
    const storedFile = await deps.files.save(...fileKey, Buffer.from(text), "application/pdf");
    nominees.push(await seedNominationAtCouncil(deps, number, { ...storedFile, sha256: sha256Hex(text) }));
  }
  const sessionId = anId("s", 1);
  const saved = await deps.sessions.save(
    aSession(
      {},
      {
        id: sessionId,
        body: "council",
        bodyName: "Hội đồng",
        flagPlaces: 2,
        note: "Mỗi người chọn hai",
        agenda: ["Bình xét"],
        keptBack,
        cancelledBefore,
        electorate: [aVoter(1, [1]), ...[2, 3, 4, 5, 6].map((number) => aVoter(number))],
        candidates: nominees.map(({ id, nominee, dossierHash, visit }, index) =>
          aCandidate(index + 1, {
            nominationId: id,
            name: nominee.name,
            dossierHash: dossierHash!,
            visit,
          }),
        ),
      },
    ),
  );
  await inviteVoters(deps, { sessionId, round: 1, taskToken: "token" });
  const open = (await deps.sessions.find(sessionId))!;
  for (const [index, letters] of votes.entries()) {
    const answers = Array.from(letters).flatMap((letter, nominee): BallotAnswer[] => {
      const choice = choices[letter];
      const nominationId = anId("n", nominee + 1);
      if (choice === undefined) return [];
      return [choice === "return" ? { nominationId, choice, reason: "Thiếu" } : { nominationId, choice }];
    });
    const voter = saved.electorate[index]!;
    const receipt = deps.random.receipt();
    const mail = buildBallotCastMail(open, voter);
    await submitBallot(deps, open, voter, { answers, receipt, mail });
  }
  now = "2022-10-16T10:00:00.000Z";
  await tallySession(deps, { sessionId, round: 1 });
  await announceResult(deps, { sessionId });
  const { decisionIds } = await draftDecisions(deps, { sessionId });
  const decisionId = decisionIds[0]!;
  const drafted = (await deps.decisions.find(decisionId))!;
  for (const { nominationId } of drafted.awardees) await advanceToDecisionStage(deps, nominationId, now);
  now = "2022-10-20T03:00:00.000Z";
  const approval = {
    personId: "chu-tich",
    name: "Nguyễn Văn Ký",
    at: now,
    by: "mailed-link",
    link: {
      ...signingSeat,
      email: "chu-tich@vca.example",
      hash: sha256Hex("a link"),
      mailedAt: now,
    },
    draft: fingerprintDraft(
      await composeDecision(deps, drafted, {
        signer: { name: "Nguyễn Văn Ký" },
        day: toLocalDate(now),
        mode: "draft",
      }),
      sha256Hex,
    ).digest,
  } as const;
  await approveDecision(deps, drafted, approval);
  await issueDecision(deps, { decisionId });
  now = "2022-10-20T03:00:05.000Z";
  await publishDecision(deps, { decisionId });
  for (const { nominationId } of drafted.awardees) {
    await closeNomination(deps, { nominationId, outcome: { outcome: "advanced" } });
  }
  await writeAuditCheckpoint(deps);

  const undo: (() => Promise<void>)[] = [];
  const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
  const verify = async (subject: string) =>
    VerifyRecordOutput.parse(await host.invoke("VerifyRecord", { asked: subject }));

  return {
    host,
    folder,
    deps,
    sessionId,
    decisionId,
    verify,
    /** Verifies a record and returns every discrepancy found. */
    findDifferences: async (subject = "01/QĐ-LMHTXVN/2022") => {
      const output = await verify(subject);
      if (!("checks" in output)) throw new Error(output.outcome);
      return output.checks.flatMap(({ differences }) => differences);
    },
    /** Modifies one table item directly, bypassing the application, until `restore` is called. */
    tamper: async (table: "work" | "ballots", Key: ItemKey, change: ItemChange): Promise<void> => {
      const TableName = localConfig.tables[table];
      const { Item } = await client.send(new GetCommand({ TableName, Key }));
      const put = async (item: Record<string, unknown> | undefined) => {
        if (item) await client.send(new PutCommand({ TableName, Item: { ...item, ...Key } }));
        else await client.send(new DeleteCommand({ TableName, Key }));
      };
      await put(change(structuredClone(Item ?? {})));
      undo.push(() => put(Item));
    },
    restore: async () => {
      for (const revert of undo.splice(0).reverse()) await revert();
    },
    close: async () => {
      process.env = originalEnv;
      await host.close();
    },
    remove: () => rm(folder, { recursive: true, force: true }),
  };
};

type Nominations = ReturnType<typeof dynamoNominations>;

/**
 * Advances a nomination to the decision stage, standing in for its workflow, which does not run
 * here.
 */
const advanceToDecisionStage = async (
  { nominations }: { readonly nominations: Nominations },
  id: string,
  at: string,
) => {
  const nomination = (await nominations.find(id))!;
  const visit = nomination.visit + 1;
  const holder = { role: "chairman", organisationId: "vca" } as const;
  await nominations.save({
    before: nomination,
    after: { ...nomination, current: 1, visit, holder },
    events: [{ kind: "stage-opened", at, actor: { kind: "system" }, facts: { stage: "decision" } }],
    stage: {
      nominationId: id,
      visit,
      kind: "signature",
      stage: "decision",
      holder,
      openedAt: at,
      due: "2022-11-30T16:59:59.999Z",
      escalations: 0,
      version: 0,
    },
  });
};
