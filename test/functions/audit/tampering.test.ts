// @module-tag premerge

import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { encryptBallot } from "#functions/adapters/crypto/encrypt-ballot.ts";
import { boxKeys } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { type ItemKey, keys, sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { buildAwardKey, buildPastAwardWrite } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { verifyCheckpoints } from "#functions/audit/verify/verify-checkpoints.ts";
import { recountSession } from "#functions/audit/verify/verify-nominations.ts";
import { verifyAgainstSignedFile } from "#functions/audit/verify/verify-signed.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { canonicalJson, genesisHash, chainEvents } from "#schemas/values/audit-chain.ts";
import { createInMemorySigner } from "#test/functions/adapters/pdf/in-memory-signer.ts";
import { anId } from "#test/support/a-session.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;

beforeAll(async () => {
  season = await startDecidedSeason();
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const sessionId = anId("s", 1);
const box = boxKeys(sessionId, 1);
const ballotOf = (answers: Ballot["answers"]): Ballot => ({
  sessionId,
  round: 1,
  receipt: "ZZZZZZZZZZZZZZZZ",
  answers,
});
const answerAll = (choice: "agree" | "disagree") =>
  [1, 2, 3].map((number) => ({ nominationId: anId("n", number), choice }));

/** The extra difference reported for any change to a finished session or decision. */
const recordChanged = expect.stringMatching(/, full record: changed since /) as string;
const unsignedBallot = "1 ballot was not cast through this system: its signature is missing";

const firstEncryptedBallot = async () => (await season.deps.ballotBoxes.listBallots(sessionId, 1))[0]!;
const envelope = async (ballot: Ballot, round = 1) => {
  const session = (await season.deps.sessions.find(sessionId))!;
  const key = session.keys.find((entry) => entry.round === round)!;
  return encryptBallot(ballot, key.publicKey, 3);
};

describe("ballot tampering", () => {
  it("detects a removed ballot", async () => {
    const { id } = await firstEncryptedBallot();
    await season.tamper("ballots", box.ballot(id), () => undefined);
    expect(await season.findDifferences()).toEqual(
      expect.arrayContaining([
        "sealed ballots: the record says 5, but it is 4",
        "present: the record says 5, but it is 4",
      ]),
    );
  });

  it("detects a ballot removed together with its marker and count", async () => {
    const { id } = await firstEncryptedBallot();
    await season.tamper("ballots", box.ballot(id), () => undefined);
    await season.tamper("ballots", box.marker("voter-2"), () => undefined);
    await season.tamper("ballots", box.box, (item) => ({ ...item, cast: 4 }));
    expect(await season.findDifferences()).toEqual(
      expect.arrayContaining([
        "ballots counted: the record says 5, but it is 4",
        "the voter markers differ from the voters who were counted",
      ]),
    );
  });

  it("detects an added ballot, even with a marker and a raised count", async () => {
    const item = {
      sessionId,
      round: 1,
      id: "zz",
      envelope: await envelope(ballotOf(answerAll("agree"))),
    };
    await season.tamper("ballots", box.ballot("zz"), () => item);
    const alone = await season.findDifferences();
    expect(alone).toContain("sealed ballots: the record says 5, but it is 6");
    const marker = { sessionId, round: 1, personId: "voter-6" };
    await season.tamper("ballots", box.marker("voter-6"), () => marker);
    await season.tamper("ballots", box.box, (entry) => ({ ...entry, cast: 6 }));
    expect(await season.findDifferences()).toEqual(
      expect.arrayContaining(["ballots counted: the record says 5, but it is 6", unsignedBallot]),
    );
  });

  it("detects a replaced ballot", async () => {
    const { id } = await firstEncryptedBallot();
    const forged = await envelope(ballotOf(answerAll("disagree")));
    await season.tamper("ballots", box.ballot(id), (item) => ({
      ...item,
      envelope: forged,
    }));
    const differences = await season.findDifferences(sessionId);
    expect(differences).toContain("HTX số 2: 1 published vote is on no ballot");
    expect(differences.some((entry) => entry.startsWith("HTX số 2, agree: the record says 5"))).toBe(true);
  });

  it("detects a ballot moved to another id, where its voter cannot find it", async () => {
    const { id, envelope: content } = await firstEncryptedBallot();
    await season.tamper("ballots", box.ballot(id), () => undefined);
    const moved = { sessionId, round: 1, id: "elsewhere", envelope: content };
    await season.tamper("ballots", box.ballot("elsewhere"), () => moved);
    expect(await season.findDifferences(sessionId)).toContain(unsignedBallot);
  });

  it("detects a flipped bit and recounts the other ballots", async () => {
    const { id } = await firstEncryptedBallot();
    await season.tamper("ballots", box.ballot(id), (item) => {
      const bytes = Buffer.from(String(item["envelope"]), "base64");
      bytes[400] = (bytes[400] ?? 0) ^ 1;
      return { ...item, envelope: bytes.toString("base64") };
    });
    expect(await season.findDifferences()).toEqual(
      expect.arrayContaining([unsignedBallot, "present: the record says 5, but it is 4"]),
    );
  });
});

describe("voter marker tampering", () => {
  it("detects a marker moved to a member who did not vote", async () => {
    await season.tamper("ballots", box.marker("voter-2"), () => undefined);
    const marker = { sessionId, round: 1, personId: "voter-6" };
    await season.tamper("ballots", box.marker("voter-6"), () => marker);
    expect(await season.findDifferences()).toEqual([
      "the voter markers differ from the voters who were counted",
      "1 member voted, but the ballot was removed from the box",
    ]);
  });

  it("detects a marker moved from a recused member through the ballots' answers", async () => {
    await season.tamper("ballots", box.marker("voter-1"), () => undefined);
    const marker = { sessionId, round: 1, personId: "voter-6" };
    await season.tamper("ballots", box.marker("voter-6"), () => marker);
    expect(await season.findDifferences()).toContain(
      "the nominees on the ballots differ from those the marked voters may vote on",
    );
  });

  it("detects a marker whose key alone was changed", async () => {
    await season.tamper("ballots", box.marker("voter-2"), () => undefined);
    const marker = { sessionId, round: 1, personId: "voter-2" };
    await season.tamper("ballots", box.marker("voter-6"), () => marker);
    expect(await season.findDifferences()).toContain("1 voter marker is stored under another person's key");
  });

  it("detects a marker for a non-member", async () => {
    await season.tamper("ballots", box.marker("voter-9"), () => ({
      sessionId,
      round: 1,
      personId: "voter-9",
    }));
    expect(await season.findDifferences()).toEqual(
      expect.arrayContaining([
        "voter markers: the record says 5, but it is 6",
        "1 voter marker does not belong to an eligible voter",
      ]),
    );
  });
});

describe("electorate tampering", () => {
  const electorate = keys.sessionPart(sessionId, "ELECTORATE#000");

  it("detects the replacement of a member who did not vote", async () => {
    await season.tamper("work", electorate, (item) => ({
      ...item,
      things: String(item["things"]).replace('"personId":"voter-6"', '"personId":"voter-9"'),
    }));
    expect(await season.findDifferences(sessionId)).toEqual([
      expect.stringMatching(/, as opened: changed since checkpoint 1 of /),
      recordChanged,
      "the members or nominees differ from those who were counted",
    ]);
  });
});

describe("ballot box tampering", () => {
  it("reports a reopened box without decrypting it", async () => {
    await season.tamper("ballots", box.box, (entry) => ({ ...entry, state: "open" }));
    expect(await season.findDifferences()).toEqual(["the box is open, but a result is recorded"]);
  });
});

describe("a session whose lists are nested attributes, as before data format 8", () => {
  it("reads the same and verifies", async () => {
    const before = await season.deps.sessions.find(sessionId);
    for (const name of ["ELECTORATE#000", "CANDIDATES#000", "RESULTS#1#000"])
      await season.tamper("work", keys.sessionPart(sessionId, name), (item) => ({
        ...item,
        things: JSON.parse(String(item["things"])) as unknown,
      }));
    expect(await season.deps.sessions.find(sessionId)).toEqual(before);
    expect(await season.findDifferences()).toEqual([]);
  });
});

describe("result tampering", () => {
  const part = keys.sessionPart(sessionId, "RESULTS#1#000");

  it("detects an added vote even when the digest is recomputed", async () => {
    const addVote = (item: Record<string, unknown>) => {
      const [first, ...rest] = JSON.parse(String(item["things"])) as Record<string, unknown>[];
      return { ...item, things: JSON.stringify([{ ...first, agree: Number(first!["agree"]) + 1 }, ...rest]) };
    };
    await season.tamper("work", part, addVote);
    const { digest: _digest, ...result } = (await season.deps.sessions.find(sessionId))!.results[0]!;
    const forged = sha256Hex(canonicalJson(result));
    await season.tamper("work", keys.session(sessionId), (item) => ({
      ...item,
      results: (item["results"] as object[]).map((entry) => ({ ...entry, digest: forged })),
    }));
    const found = await season.findDifferences();
    expect(found).toEqual(
      expect.arrayContaining([
        "HTX số 1, agree: the record says 5, but it is 4",
        "HTX số 1, agree in the chain: the record says 4, but it is 5",
      ]),
    );
    expect(found.some((entry) => entry.startsWith("tally digest: "))).toBe(true);
  });

  it("reports an unparsable result as a difference", async () => {
    await season.tamper("work", part, (item) => ({ ...item, things: "none" }));
    expect(await season.findDifferences()).toContain("the session is corrupt or unreadable (ZodError)");
  });
});

describe("event tampering", () => {
  const id = anId("n", 2);

  it("detects a changed event as a broken chain", async () => {
    await season.tamper("work", keys.event(id, 2), (item) => ({
      ...item,
      at: "2022-10-02T01:00:00.000Z",
    }));
    expect(await season.findDifferences()).toContain(`HTX số 2 (${id}): the chain breaks at event 2`);
  });

  it("detects removal of the last event", async () => {
    const { eventCount } = (await season.deps.nominations.find(id))!;
    await season.tamper("work", keys.event(id, eventCount), () => undefined);
    expect(await season.findDifferences(id)).toContain(
      `HTX số 2 (${id}): events: the record says ${eventCount}, but it is ${eventCount - 1}`,
    );
  });

  it("detects a fully rehashed chain through the decision's audit digest", async () => {
    const events = await season.deps.nominations.listEvents(id);
    const forged = chainEvents(
      { id, eventCount: 0, chainHead: genesisHash },
      events.map((event) => ({
        ...event,
        at: event.number === 1 ? "2022-09-01T00:00:00.000Z" : event.at,
      })),
      sha256Hex,
    );
    for (const event of forged) {
      await season.tamper("work", keys.event(id, event.number), (item) => ({
        ...item,
        ...event,
      }));
    }
    const chainHead = forged.at(-1)!.hash;
    await season.tamper("work", keys.nomination(id), (item) => ({ ...item, chainHead }));
    // Only the checkpoints reveal the change on the nomination itself.
    expect(await season.findDifferences(id)).toEqual([expect.stringContaining("changed since checkpoint")]);
    const found = await season.findDifferences();
    expect(found).toHaveLength(2);
    expect(found[0]).toMatch(/^audit digest: /);
  });
});

describe("dossier tampering", () => {
  it("detects changed text through the dossier hash", async () => {
    await season.tamper("work", keys.dossier(anId("n", 1), 1), (item) => ({
      ...item,
      achievements: "Rất tốt",
    }));
    const found = await season.findDifferences();
    expect(found).toEqual([
      expect.stringMatching(/^HTX số 1 \(n-0000000000000001\), dossier 1: hash: /),
      expect.stringMatching(/dossier 1 was changed after it was recorded$/),
    ]);
  });
});

describe("dossier file tampering", () => {
  const [id, other] = [anId("n", 1), anId("n", 2)];

  it("detects a substituted file, even when the recorded digest is updated", async () => {
    const files = await season.deps.nominations.listFiles(other);
    const { key, versionId, sha256 } = files.find((file) => file.state === "accepted")!;
    const own = keys.file(id, anId("f", 1));
    await season.tamper("work", own, (item) => ({ ...item, key, versionId }));
    expect(await season.findDifferences(id)).toContainEqual(
      expect.stringMatching(/^the file a\.pdf .*the record says .*, but it is /),
    );
    await season.tamper("work", own, (item) => ({ ...item, key, versionId, sha256 }));
    expect(await season.findDifferences()).toContainEqual(expect.stringMatching(/dossier 1: hash: /));
  });
});

describe("decision tampering", () => {
  it("detects approval of a different draft", async () => {
    await season.tamper("work", keys.decision(season.decisionId), (item) => ({
      ...item,
      approval: { ...Object(item["approval"]), draft: "0".repeat(64) },
    }));
    const [difference, signed, ...others] = await season.findDifferences();
    expect(others).toEqual([recordChanged]);
    expect(signed).toMatch(/^approval: the record says /);
    expect(difference).toContain(`SHA-256 of the draft: the record says ${"0".repeat(64)}`);
  });

  it("detects an awardee who was not chosen", async () => {
    await season.tamper("work", keys.decision(season.decisionId), (item) => ({
      ...item,
      awardees: (item["awardees"] as object[]).map((entry, index) =>
        index === 0 ? { ...entry, nominationId: anId("n", 3) } : entry,
      ),
    }));
    expect((await season.findDifferences()).some((entry) => entry.endsWith("was not chosen"))).toBe(true);
  });

  it("still finds a decision missing from the number index, and reports the gap", async () => {
    await season.tamper("work", keys.issuedNumber(1, 2022), () => undefined);
    expect(await season.findDifferences()).toEqual([
      "01/QĐ-LMHTXVN was issued and its file is in the archive, but the tables lack it",
    ]);
  });

  it("detects a duplicate decision number", async () => {
    const other = anId("d", 7);
    const item = (await season.deps.decisions.find(season.decisionId))!;
    const copy = { placePK: "DECISIONS#nam-2022", placeSK: `x#${other}`, ...item, id: other };
    await season.tamper("work", keys.decision(other), () => copy);
    const found = await season.findDifferences();
    expect(found.some((entry) => entry.startsWith("01/QĐ-LMHTXVN is used by"))).toBe(true);
  });
});

describe("archived PDF tampering", () => {
  const file = async () => (await season.deps.decisions.find(season.decisionId))!.file!;
  const readArchivedPdf = async () => season.deps.archive.read(await file());

  /** Uploads `bytes` as a new version of the archived file and points the record at it. */
  const replacePdf = async (bytes: Uint8Array, alsoDigest: boolean) => {
    const { key } = await file();
    const { VersionId: versionId } = await new S3Client({}).send(
      new PutObjectCommand({ Bucket: localConfig.buckets.decisions, Key: key, Body: bytes }),
    );
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    await season.tamper("work", keys.decision(season.decisionId), (item) => ({
      ...item,
      file: {
        ...(item["file"] as object),
        versionId,
        ...(alsoDigest && { sha256, size: bytes.length }),
      },
    }));
  };
  /** The genuine file remains as the first version of its key. */
  const replacedFileDifferences = [
    expect.stringMatching(/^SHA-256 of the file: the record says /) as string,
    expect.stringMatching(/^01.QĐ-LMHTXVN: the file differs from the one recorded by checkpoint 2 of /) as string,
    recordChanged,
  ];
  const withFlippedBit = async (index: number) => {
    const bytes = Uint8Array.from(await readArchivedPdf());
    bytes[index] = (bytes[index] ?? 0) ^ 1;
    return bytes;
  };

  it("detects a changed byte through the digest and the signature", async () => {
    await replacePdf(await withFlippedBit(2000), false);
    const found = await season.findDifferences();
    expect(found[0]).toMatch(/^SHA-256 of the PDF: /);
    expect(found).toContain("the signature does not match the signed bytes");
  });

  it("detects a changed byte through the signature when the recorded digest is updated", async () => {
    await replacePdf(await withFlippedBit(2000), true);
    expect(await season.findDifferences()).toContain("the signature does not match the signed bytes");
  });

  it("detects data appended after the signature", async () => {
    const bytes = Buffer.concat([await readArchivedPdf(), Buffer.from("\n% added")]);
    await replacePdf(bytes, true);
    expect(await season.findDifferences()).toEqual([
      "the signature does not cover the whole file",
      ...replacedFileDifferences,
    ]);
  });

  it("detects a signature by another key", async () => {
    const bytes = await signPdf({
      pdf: await readArchivedPdf(),
      signer: createInMemorySigner(3072),
      at: "2022-10-20T03:00:00.000Z",
      name: "Kẻ khác",
      reason: "Quyết định số 01/QĐ-LMHTXVN, 2022-10-20T03:00:00.000Z",
    });
    await replacePdf(bytes, true);
    expect(await season.findDifferences()).toEqual([
      "the file was not signed with the system's key",
      ...replacedFileDifferences,
    ]);
  });

  it("detects a system signature made for another decision", async () => {
    const bytes = await season.deps.sign({
      bytes: await readArchivedPdf(),
      at: "2022-10-20T03:00:00.000Z",
      reason: "Ban hành Quyết định số 02/QĐ-LMHTXVN, 2022-10-21T03:00:00.000Z",
    });
    await replacePdf(bytes, true);
    expect(await season.findDifferences()).toEqual([
      "the signature refers to a different number",
      "the signature refers to a different approval",
      ...replacedFileDifferences,
    ]);
  });

  it("detects a change to the stored object on disk", async () => {
    const objects = join(season.folder, "s3", "objects");
    const sha256 = (await file()).sha256;
    const name = (await readdir(objects)).find((entry) => entry === sha256)!;
    const before = await readFile(join(objects, name));
    await writeFile(join(objects, name), await withFlippedBit(2000));
    try {
      expect((await season.findDifferences()).length).toBeGreaterThan(0);
    } finally {
      await writeFile(join(objects, name), before);
    }
    expect(await season.findDifferences()).toEqual([]);
  });
});

describe("a damaged or missing row", () => {
  const [id, otherId] = [anId("n", 1), anId("d", 7)];
  const [number, corrupt] = ["01/2022", "is corrupt or unreadable"];
  const set =
    (key: () => ItemKey, fields: object, table: "work" | "ballots" = "work") =>
    () =>
      season.tamper(table, key(), (item) => ({ ...item, ...fields }));
  const remove =
    (key: ItemKey, table: "work" | "ballots" = "work") =>
    () =>
      season.tamper(table, key, () => undefined);
  const decision = () => keys.decision(season.decisionId);
  const session = () => keys.session(sessionId);
  const firstSeatEvent = () => keys.seatEvent(1);
  let rowOfAward: PastAward;
  beforeAll(async () => {
    rowOfAward = (await season.deps.registry.listPastAwards("htx-1"))[0]!;
  });

  it.each<[string, string, () => Promise<void>]>([
    ["the box is missing", sessionId, remove(box.box, "ballots")],
    [`the box of round 1 ${corrupt}`, sessionId, set(() => box.box, { cast: "five" }, "ballots")],
    ["the key of the round is missing", sessionId, set(session, { keys: [] })],
    ["rounds 1, 2 should have a result, but results exist for 1", sessionId, set(session, { round: 2 })],
    ["the session is missing", id, remove(session())],
    [`the nomination ${id} is missing`, sessionId, remove(keys.nomination(id))],
    [`the nomination ${id} ${corrupt}`, sessionId, set(() => keys.nomination(id), { state: "none" })],
    [`(${anId("f", 1)}) ${corrupt}`, id, set(() => keys.file(id, anId("f", 1)), { key: `dossiers/${id}/elsewhere` })],
    [`(${anId("f", 1)}) ${corrupt} (AccessDenied)`, id, set(() => keys.file(id, anId("f", 1)), { key: "incoming/a" })],
    [`the decision 01/QĐ-LMHTXVN of 2022 ${corrupt}`, number, set(decision, { state: "none" })],
    [
      "the record refers to no PDF",
      number,
      () => season.tamper("work", decision(), ({ file: _file, ...item }) => item),
    ],
    [`the archived PDF ${corrupt}`, number, () => movePdf("decisions/elsewhere")],
    [`the archived PDF ${corrupt} (AccessDenied)`, number, () => movePdf("passkeys/elsewhere")],
    [`the draft ${corrupt}`, number, remove(keys.season("nam-2022"))],
    ["expected exactly one file with the number 02/QĐ-LMHTXVN", "02/2022", set(decision, { number: 2 })],
    ["02/QĐ-LMHTXVN/2022: there is no signed file", "decisions", set(decision, { number: 2 })],
    [`a related decision ${corrupt}`, number, addBrokenAmendment],
    [`a decision of 2022 ${corrupt}`, "by id", set(() => keys.issuedNumber(1, 2022), { decisionId: 1 })],
    [`an award row ${corrupt}`, number, set(() => buildAwardKey(rowOfAward), { year: "none" })],
    [`an imported award ${corrupt}`, "decisions", set(() => buildAwardKey(rowOfAward), { year: "none" })],
    ["this row is stored more than once", number, copyAwardRow],
    [`the log of roles ${corrupt}`, number, set(firstSeatEvent, { kind: "none" })],
    ["the log breaks at entry 1", "seats", set(firstSeatEvent, { at: "2020-01-01T00:00:00.000Z" })],
    ["entries: the record says 9, but it is ", "seats", set(keys.seatLogHead, { version: 9 })],
    ["end of the log: the record says ffff", "seats", set(keys.seatLogHead, { chainHead: "f".repeat(64) })],
    ["held, but not in the log", "seats", set(() => keys.person("chu-tich"), { email: "khac@vca.example" })],
  ])("is reported as: %s", async (finding, subject, alter) => {
    await alter();
    expect(await season.findDifferences(subject === "by id" ? season.decisionId : subject)).toContainEqual(
      expect.stringContaining(finding),
    );
  });

  function movePdf(key: string) {
    return season.tamper("work", decision(), (item) => ({ ...item, file: { ...Object(item["file"]), key } }));
  }

  async function addBrokenAmendment() {
    await season.tamper("work", keys.decision(otherId), () => ({ id: otherId }));
    const entry = { by: otherId, act: "revoke", number: 9, date: "2022-10-21", nominationIds: [id], changes: [] };
    await set(decision, { amendedBy: [entry] })();
  }

  function copyAwardRow() {
    const key = buildAwardKey(rowOfAward);
    const { put } = buildPastAwardWrite(rowOfAward, { kind: "cooperative", province: "Kon Tum" });
    return season.tamper("work", { ...key, SK: `${key.SK}#copy` }, () => ({ ...put }));
  }
});

describe("a locked file that cannot be parsed", () => {
  const unreadable = () => Promise.reject(new SyntaxError("Unexpected end of JSON input"));

  it.each<[string, (deps: typeof season.deps) => Promise<readonly VerificationCheck[]>]>([
    [
      "a checkpoint",
      (deps) => verifyCheckpoints({ ...deps, checkpoints: { ...deps.checkpoints, listAll: unreadable } }, {}),
    ],
    [
      "a cast record",
      async (deps) =>
        (
          await recountSession(
            { ...deps, participationLog: { ...deps.participationLog, listVoterIds: unreadable } },
            sessionId,
            [],
          )
        ).checks,
    ],
    [
      "a signed file",
      async (deps) =>
        verifyAgainstSignedFile(
          { ...deps, archive: { ...deps.archive, listByPrefix: unreadable } },
          (await deps.decisions.find(season.decisionId))!,
        ),
    ],
  ])("is reported as corrupt: %s", async (what, verify) => {
    const found = (await verify(season.deps)).flatMap(({ differences }) => differences);
    expect(found).toEqual([`${what} is corrupt or unreadable (SyntaxError)`]);
  });
});
