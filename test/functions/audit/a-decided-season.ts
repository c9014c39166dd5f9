import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import {
  DeleteCommand,
  DynamoDBDocumentClient,
  GetCommand,
  PutCommand,
} from "@aws-sdk/lib-dynamodb";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { dynamoNominations } from "../../../functions/adapters/dynamodb/dynamo-nominations.ts";
import { digest, type Key } from "../../../functions/adapters/dynamodb/keys.ts";
import { drawDecision } from "../../../functions/adapters/pdf/draw-decision.ts";
import {
  kmsEllipticCheck,
  kmsEllipticSigner,
} from "../../../functions/adapters/kms/kms-elliptic-key.ts";
import { s3CastSeals } from "../../../functions/adapters/s3/s3-cast-seals.ts";
import { s3Checkpoints } from "../../../functions/adapters/s3/s3-checkpoints.ts";
import { s3DecisionArchive } from "../../../functions/adapters/s3/s3-decision-archive.ts";
import { s3DossierFiles } from "../../../functions/adapters/s3/s3-dossier-files.ts";
import { systemRandom } from "../../../functions/adapters/system.ts";
import { kmsDecisionSigner } from "../../../functions/adapters/signature/kms-decision-signer.ts";
import { signingSeat } from "../../../functions/decisions/ask-signer.ts";
import { composeDecision } from "../../../functions/decisions/compose-decision.ts";
import { draftDecisions } from "../../../functions/decisions/draft/draft-decisions.ts";
import { issueDecision } from "../../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../../functions/decisions/issue/publish-decision.ts";
import { approveDecision } from "../../../functions/decisions/sign/approve-decision.ts";
import { shownDraft } from "../../../functions/decisions/sign/shown-draft.rules.ts";
import { sealHeads } from "../../../functions/platform/seal-heads.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { closeNomination } from "../../../functions/nominations/stages/close-nomination.ts";
import { manifest } from "../../../functions/manifest.ts";
import { kmsSigningKey } from "../../../functions/adapters/signature/kms-signer.ts";
import { readPaper } from "../../../functions/adapters/signature/read-paper.ts";
import { readSignature } from "../../../functions/adapters/signature/read-signature.ts";
import { announceResult } from "../../../functions/votes/announce/announce-result.ts";
import { ballotReceived } from "../../../functions/votes/ballot/ballot.mails.ts";
import { tallySession } from "../../../functions/votes/count/tally-session.ts";
import { dropBallot } from "../../../functions/votes/drop-ballot.ts";
import { inviteVoters } from "../../../functions/votes/open/invite-voters.ts";
import { operator } from "../../../infra/local/access.ts";
import { awsRequest } from "../../../infra/local/aws-call.ts";
import { placeOfDatabase } from "../../../infra/local/emulators/dynamodb/near-client.ts";
import { startHost } from "../../../infra/local/host.ts";
import { product } from "../../../infra/local/product.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import type { Answer, Choice } from "../../../schemas/session.ts";
import { VerifyRecordOutput } from "../../../schemas/verification.ts";
import { aCandidate, anId, aSession, aVoter } from "../../support/a-session.ts";
import { aWorld } from "../../support/a-fixture.ts";
import { outbox } from "../../support/outbox.ts";
import { realStores } from "../../support/stored-fixture.ts";
import { newNomination } from "./new-nomination.ts";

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

/** What becomes of an item; nothing when it is removed. */
type Change = (item: Record<string, unknown>) => Record<string, unknown> | undefined;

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

/** What six members answer to three nominees; `-` is a nominee that a member may not judge. */
const votes = ["-yn", "yyn", "yyr", "yya", "yyn"];
const choices: Record<string, Choice> = { y: "agree", n: "disagree", r: "return", a: "abstain" };

/**
 * A host with one function, over a data folder with one season that went all the way: three
 * nominees, six members of whom five voted, one decision on two of them. Written by the product's
 * own adapters and steps.
 */
export const aDecidedSeason = async () => {
  const folder = await mkdtemp(join(tmpdir(), "suy-ton-verify-"));
  const functions = { VerifyRecord: manifest.VerifyRecord };
  const host = await startHost({ dataDir: folder, port: 0, functions, outside: {} });
  const { accessKeyId, secretAccessKey } = host.access.keysOf(operator);
  const before = { ...process.env };
  Object.assign(process.env, {
    AWS_REGION: product.region,
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_ENDPOINT_URL_DYNAMODB: host.endpoints.dynamodb,
    AWS_ENDPOINT_URL_S3: host.endpoints.s3,
    AWS_ENDPOINT_URL_KMS: host.endpoints.kms,
  });
  const database = { url: host.endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" };
  const request = awsRequest(database, host.access);
  Reflect.set(globalThis, placeOfDatabase, async (operation: string, input: unknown) => {
    const { status, body } = await request(operation, input);
    return { status, body: JSON.parse(body) as unknown };
  });

  let now = "2022-10-10T01:00:00.000Z";
  const clock = { now: () => now };
  const world = aWorld({
    ...realStores(clock),
    ...outbox(clock).parts,
    drawDecision,
    sign: kmsDecisionSigner(product.keys.decisions),
    castSeals: s3CastSeals(product.buckets.decisions, {
      stamp: kmsEllipticSigner(product.keys.stamps),
      check: kmsEllipticCheck(product.keys.stamps),
    }),
    files: s3DossierFiles(product.buckets.dossiers, systemRandom),
    archive: s3DecisionArchive(product.buckets.decisions),
    checkpoints: s3Checkpoints(product.buckets.decisions, {
      sign: kmsEllipticSigner(product.keys.checkpoints),
      check: kmsEllipticCheck(product.keys.checkpoints),
    }),
    readPaper,
    readSignature: readSignature(() => Promise.resolve(undefined)),
    signingKey: kmsSigningKey(product.keys.decisions),
  });
  await world.registry.load(registryFile);

  const nominees = [];
  for (const number of [1, 2, 3]) {
    const text = `Báo cáo ${number}`;
    const place = [anId("n", number), anId("f", number)] as const;
    const kept = await world.files.keep(...place, Buffer.from(text), "application/pdf");
    nominees.push(await newNomination(world, number, { ...kept, sha256: digest(text) }));
  }
  const sessionId = anId("s", 1);
  const saved = await world.sessions.save(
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
        candidates: nominees.map(({ id, nominee, dossierHash, visit }, at) =>
          aCandidate(at + 1, {
            nominationId: id,
            name: nominee.name,
            dossierHash: dossierHash!,
            visit,
          }),
        ),
      },
    ),
  );
  await inviteVoters(world)({ sessionId, round: 1, taskToken: "token" });
  const open = (await world.sessions.find(sessionId))!;
  for (const [at, word] of votes.entries()) {
    const answers = Array.from(word).flatMap((letter, nominee): Answer[] => {
      const choice = choices[letter];
      const nominationId = anId("n", nominee + 1);
      if (choice === undefined) return [];
      return [
        choice === "return" ? { nominationId, choice, reason: "Thiếu" } : { nominationId, choice },
      ];
    });
    const voter = saved.electorate[at]!;
    const receipt = world.random.receipt();
    const mail = () => ballotReceived(open, voter, receipt, world.publicUrl);
    await dropBallot(world)(open, voter, { answers, receipt, mail });
  }
  now = "2022-10-16T10:00:00.000Z";
  await tallySession(world)({ sessionId, round: 1 });
  await announceResult(world)({ sessionId });
  const { decisionIds } = await draftDecisions(world)({ sessionId });
  const decisionId = decisionIds[0]!;
  const drafted = (await world.decisions.find(decisionId))!;
  for (const { nominationId } of drafted.awardees) await toDecisionStage(world, nominationId, now);
  now = "2022-10-20T03:00:00.000Z";
  const approval = {
    personId: "chu-tich",
    name: "Nguyễn Văn Ký",
    at: now,
    by: "mailed-link",
    link: {
      ...signingSeat,
      email: "chu-tich@vca.example",
      hash: digest("a link"),
      mailedAt: now,
    },
    draft: shownDraft(
      await composeDecision(world)(drafted, {
        signer: { name: "Nguyễn Văn Ký" },
        day: dayOf(now),
        mode: "draft",
      }),
      digest,
    ).digest,
  } as const;
  await approveDecision(world)(drafted, approval);
  await issueDecision(world)({ decisionId });
  now = "2022-10-20T03:00:05.000Z";
  await publishDecision(world)({ decisionId });
  for (const { nominationId } of drafted.awardees) {
    await closeNomination(world)({ nominationId, outcome: { outcome: "advanced" } });
  }
  await sealHeads(world)();

  const undo: (() => Promise<void>)[] = [];
  const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
  const verify = async (asked: string) =>
    VerifyRecordOutput.parse(await host.invoke("VerifyRecord", { asked }));

  return {
    host,
    folder,
    world,
    sessionId,
    decisionId,
    verify,
    /** Every difference that a proof finds. */
    differences: async (asked = "01/QĐ-LMHTXVN/2022") => {
      const output = await verify(asked);
      if (!("checks" in output)) throw new Error(output.outcome);
      return output.checks.flatMap(({ differences }) => differences);
    },
    /** Changes one item behind the product's back, until everything is put right again. */
    tamper: async (where: "work" | "ballots", Key: Key, change: Change): Promise<void> => {
      const TableName = product.tables[where];
      const { Item } = await client.send(new GetCommand({ TableName, Key }));
      const put = async (item: Record<string, unknown> | undefined) => {
        if (item) await client.send(new PutCommand({ TableName, Item: { ...item, ...Key } }));
        else await client.send(new DeleteCommand({ TableName, Key }));
      };
      await put(change(structuredClone(Item ?? {})));
      undo.push(() => put(Item));
    },
    putRight: async () => {
      for (const back of undo.splice(0).reverse()) await back();
    },
    close: async () => {
      process.env = before;
      await host.close();
    },
    remove: () => rm(folder, { recursive: true, force: true }),
  };
};

type Nominations = ReturnType<typeof dynamoNominations>;

/** What the nomination's own machine does after a vote, which does not run here. */
const toDecisionStage = async (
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
