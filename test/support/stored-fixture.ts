import { createHash, generateKeyPairSync, randomBytes } from "node:crypto";
import { dynamoBallotBoxes } from "../../functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { callHook } from "../../functions/adapters/call-hook.ts";
import { dynamoChanges } from "../../functions/adapters/dynamodb/dynamo-changes.ts";
import { dynamoDecisions } from "../../functions/adapters/dynamodb/dynamo-decisions.ts";
import { dynamoHooks } from "../../functions/adapters/dynamodb/dynamo-hooks.ts";
import { dynamoLinks, mailWithLink } from "../../functions/adapters/dynamodb/dynamo-links.ts";
import { dynamoMailRecords } from "../../functions/adapters/dynamodb/dynamo-mail-records.ts";
import { dynamoMovedHeads } from "../../functions/adapters/dynamodb/dynamo-moved-heads.ts";
import { dynamoNominations } from "../../functions/adapters/dynamodb/dynamo-nominations.ts";
import { dynamoOpinionScans } from "../../functions/adapters/dynamodb/ballots/dynamo-opinion-scans.ts";
import { dynamoPeopleLists } from "../../functions/adapters/dynamodb/dynamo-people-lists.ts";
import { dynamoRegistry } from "../../functions/adapters/dynamodb/registry/dynamo-registry.ts";
import { dynamoRegistrySheets } from "../../functions/adapters/dynamodb/registry/dynamo-registry-sheets.ts";
import { dynamoSeatChanges } from "../../functions/adapters/dynamodb/registry/dynamo-seat-changes.ts";
import { dynamoSeating } from "../../functions/adapters/dynamodb/ballots/dynamo-seating.ts";
import { dynamoSessions } from "../../functions/adapters/dynamodb/dynamo-sessions.ts";
import { dynamoStandings } from "../../functions/adapters/dynamodb/desk/dynamo-standings.ts";
import { dynamoStalls } from "../../functions/adapters/dynamodb/desk/dynamo-stalls.ts";
import { dynamoWebSessions } from "../../functions/adapters/dynamodb/dynamo-web-sessions.ts";
import { digest } from "../../functions/adapters/dynamodb/keys.ts";
import { dynamoReportSums } from "../../functions/adapters/dynamodb/report-sums.ts";
import { kmsBallotKeys } from "../../functions/adapters/kms/kms-ballot-keys.ts";
import {
  kmsEllipticCheck,
  kmsEllipticSigner,
} from "../../functions/adapters/kms/kms-elliptic-key.ts";
import {
  ballotId,
  entryCode,
  receiptOf,
  sealBallot,
  wrapBallot,
} from "../../functions/adapters/crypto/seal-ballot.ts";
import type { LockedMarks } from "../../functions/adapters/s3/s3-locked-marks.ts";
import { readingSealer } from "../../functions/adapters/crypto/seal-reading.ts";
import { readPaper } from "../../functions/adapters/signature/read-paper.ts";
import { kmsBallotStamper } from "../../functions/adapters/kms/stamp-ballots.ts";
import { systemRandom } from "../../functions/adapters/system.ts";
import { webauthnPasskeys } from "../../functions/adapters/webauthn-passkeys.ts";
import { dynamoWorkTable } from "../../functions/adapters/dynamodb/work-table.ts";
import { once } from "../../functions/platform/once.ts";
import type { DecisionArchive } from "../../functions/ports/decisions.ts";
import type { World } from "../../functions/ports/deps.ts";
import type { Clock } from "../../functions/ports/system.ts";
import { product } from "../../infra/local/product.ts";
import type { IssuedFile } from "../../schemas/decision.ts";
import type { LinkPurpose, NewLink } from "../../schemas/link.ts";
import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { RegistryFile } from "../../schemas/registry-file.ts";
import { aWorld } from "./a-fixture.ts";
import { embeddedStores, type Through } from "./embedded-stores.ts";
import { invented } from "./invented.ts";
import { outbox } from "./outbox.ts";
import { signerOver } from "./signer-over.ts";

export type StoredWorld = Awaited<ReturnType<typeof storedWorld>>;

/**
 * A world over the embedded database and keys, with the invented people in it. Papers are drawn as the product
 * draws them; mails and workflows go nowhere, and the test sees them.
 */
export const storedWorld = async (registry: RegistryFile = invented, through?: Through) => {
  const stores = await embeddedStores(through);
  let now = "2022-10-10T03:00:00.000Z";
  const clock = { now: () => now };
  const table = dynamoWorkTable(product.tables.work);
  const making = { clock, random: systemRandom, stamp: kmsEllipticSigner(product.keys.access) };
  const leave = async (mail: Mail) => {
    const linked = await mailWithLink(table, making, mail);
    if (!linked) throw new Error("a newer link has arrived");
    if (linked.replaced.length > 0) await table.write(linked.replaced);
    return linked.ready;
  };
  const { parts, keep: keepOutbox, ...seen } = outbox(clock, leave);
  const { archive, kept } = memoryArchive();
  const world = aWorld({
    ...realStores(clock),
    ...parts,
    archive,
    castSeals: { add: () => Promise.resolve(), all: () => Promise.resolve([]) },
    pause: () => Promise.resolve(),
    ...papers,
  });
  await stores.fill(JSON.stringify(registry), () => world.registry.load(registry));
  return Object.assign(world, seen, {
    kept,
    databaseFile: stores.databaseFile,
    setNow: (moment: string) => {
      now = moment;
    },
    /** The tokens of the links to a page that were mailed, oldest first: all, or those of one person. */
    mailedTokens: (page: LinkPurpose, personId?: string, about = "") =>
      seen.mails
        .filter(({ to }) => personId === undefined || to.personId === personId)
        .filter((mail) => about === "" || mail.about.includes(about))
        .flatMap(({ text }) => new RegExp(`/${page}/([\\w-]{43})`).exec(text)?.[1] ?? []),
    /** The token of a link that was mailed to nobody. */
    tokenOf: async (link: NewLink): Promise<string> => {
      const to = { personId: link.personId, name: "", email: link.email };
      const mail: Mail = {
        id: "mail-of-a-test",
        kind: "reminder",
        subject: "-",
        about: [],
        to,
        text: linkPlace,
        html: "",
        link,
      };
      return (await leave(mail)).text;
    },
    /** Notes how everything stands; the answer brings it back. */
    keep: () => {
      const back = [stores.keep(), keepOutbox()];
      const [files, moment] = [[...kept], now];
      return () => {
        for (const one of back) one();
        kept.clear();
        for (const [name, file] of files) kept.set(name, file);
        now = moment;
      };
    },
    close: stores.close,
  });
};

/** The product's stores and keys, wherever the surroundings say that they are. */
export const realStores = (clock: Clock) => {
  const table = dynamoWorkTable(product.tables.work);
  const { ballots } = product.tables;
  const access = {
    stamp: kmsEllipticSigner(product.keys.access),
    check: kmsEllipticCheck(product.keys.access),
  };
  return {
    clock,
    random: systemRandom,
    digester: digest,
    callHook,
    changes: dynamoChanges(table),
    hooks: dynamoHooks(table),
    movedHeads: dynamoMovedHeads(table),
    nominations: dynamoNominations(table),
    peopleLists: dynamoPeopleLists(table),
    registry: dynamoRegistry(table, clock),
    registrySheets: dynamoRegistrySheets(table, clock),
    reportSums: dynamoReportSums(table),
    seatChanges: dynamoSeatChanges(table),
    stalls: dynamoStalls(table),
    standings: dynamoStandings(table),
    passkeys: webauthnPasskeys(table, clock, "https://suyton.example", {
      ...access,
      removals: marksInMemory(),
    }),
    links: dynamoLinks(table, kmsEllipticCheck(product.keys.access)),
    sessions: dynamoSessions(table),
    decisions: dynamoDecisions(table, clock),
    mailRecords: dynamoMailRecords(table),
    opinionScans: dynamoOpinionScans(table),
    ballotBoxes: dynamoBallotBoxes(ballots, product.tables.work),
    seating: dynamoSeating(ballots, product.tables.work),
    webSessions: dynamoWebSessions(table, clock, systemRandom, access),
    ballotKeys: kmsBallotKeys(product.keys.ballots, kmsEllipticCheck(product.keys.stamps)),
    stampBallot: kmsBallotStamper(product.keys.stamps),
    ballotSealer: {
      seal: sealBallot,
      wrap: wrapBallot,
      receipt: receiptOf,
      id: ballotId,
      code: entryCode,
    },
    readingSealer,
    mode: "mock" as const,
    publicUrl: "https://suyton.example",
  };
};

/** What is locked away beside the tables: nobody who writes those reaches it. */
const marksInMemory = (): LockedMarks => {
  const marks = new Set<string>();
  return {
    add: ({ folder }, personId) => {
      marks.add(folder + personId);
      return Promise.resolve();
    },
    all: ({ folder }) =>
      Promise.resolve(
        [...marks].flatMap((one) => (one.startsWith(folder) ? one.slice(folder.length) : [])),
      ),
  };
};

const signer = once(() => signerOver(generateKeyPairSync("rsa", { modulusLength: 2048 })));

/** Loaded when a test draws or signs one: few do, and it takes long. */
const papers: Pick<
  World,
  | "drawCertificates"
  | "drawDecision"
  | "drawLetter"
  | "drawMinutes"
  | "sign"
  | "signingKey"
  | "readPaper"
  | "readSignature"
> = {
  sign: async ({ bytes, at, reason }) => {
    const { signPdf } = await import("../../functions/adapters/signature/kms-decision-signer.ts");
    // Never the same bytes twice, so that a second file would be seen.
    const name = `Liên minh ${randomBytes(8).toString("hex")}`;
    return signPdf({ pdf: bytes, signer: signer(), at, reason, name });
  },
  signingKey: async () =>
    createHash("sha256")
      .update(await signer().publicKey())
      .digest("hex"),
  readPaper,
  readSignature: async (pdf) =>
    (await import("../../functions/adapters/signature/read-signature.ts")).readSignature(() =>
      Promise.resolve(undefined),
    )(pdf),
  drawCertificates: async (paper) =>
    (await import("../../functions/adapters/pdf/draw-certificates.ts")).drawCertificates(paper),
  drawDecision: async (paper) =>
    (await import("../../functions/adapters/pdf/draw-decision.ts")).drawDecision(paper),
  drawLetter: async (paper) =>
    (await import("../../functions/adapters/pdf/draw-letter.ts")).drawLetter(paper),
  drawMinutes: async (paper) =>
    (await import("../../functions/adapters/pdf/draw-minutes.ts")).drawMinutes(paper),
};

/** An archive of its own: the first file of a name stays. */
const memoryArchive = () => {
  const kept = new Map<string, { file: IssuedFile; bytes: Uint8Array }>();
  const archive: DecisionArchive = {
    keep: (name, bytes) => {
      const sha256 = createHash("sha256").update(bytes).digest("hex");
      const file = { key: name, versionId: "v1", sha256, size: bytes.length };
      if (!kept.has(name)) kept.set(name, { file, bytes });
      return Promise.resolve(kept.get(name)!.file);
    },
    read: async ({ key }) => {
      const found = await Promise.resolve(kept.get(key));
      if (!found) throw new Error("NoSuchKey");
      return found.bytes;
    },
    below: (name) =>
      Promise.resolve(
        [...kept.values()].flatMap(({ file }) => (file.key.startsWith(`${name}/`) ? [file] : [])),
      ),
  };
  return { archive, kept };
};
