import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { answerObjection, fileObjection } from "#infra/scenarios/demo/steps/objections.ts";
import { hasField, postForm } from "#infra/scenarios/demo/steps/province.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import type { BrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { accepted, submit } from "#test/rehearsal/cases.ts";
import { officerOf } from "../provinces/province-steps.ts";
import { createDraftNomination, createSubmittedNomination } from "../support/create-nomination.ts";
import type { SeasonHost } from "../support/season-host.ts";

const secret = {
  objector: "Kpă Bímậtmột",
  objectorEmail: "bimat2@mau.example",
  objection: "BIMAT03",
  objectionAnswer: "BIMAT04",
  holdPaper: "BIMAT05",
  holdGround: "BIMAT06",
  holdOutcome: "BIMAT07",
  refusalAfterHold: "BIMAT08",
  draft: "Rơ Châm Bímậtchín",
  unsubmittedEdit: "BIMAT10",
  refusedUpload: "BIMAT11",
  representative: "Ksor Bímậtmườihai",
  phone: "0913131313",
};
/** Stored only encrypted. */
const ballotReason = "BIMAT14";

const toSentence = (word: string) => `Nội dung này không được ra khỏi hệ thống: ${word}.`;

/** Enters a recognisable secret of each kind through the pages, and one text that may leave. */
export async function plantSecrets(host: SeasonHost, stage: BrowserSeason) {
  const { url } = host;
  const { desk } = demoUsers;
  const { published, returned } = stage.nominations;
  await fileObjection(url, published, {
    name: secret.objector,
    email: secret.objectorEmail,
    what: toSentence(secret.objection),
  });
  await answerObjection(url, desk, published, { finding: "unfounded", answer: toSentence(secret.objectionAnswer) });

  const openText = "CONGKHAI";
  const merit = `Đã có thành tích ${openText} <script>trong năm</script>`;
  const held = await createSubmittedNomination(host, { person: "Siu Bị Giữ", merit });
  const freeze = `/desk/nominations/${held.id}/freeze`;
  await submit(url, desk, freeze, { kind: "complaint", paper: secret.holdPaper, note: toSentence(secret.holdGround) });
  await submit(url, desk, freeze, { outcome: "violation", note: toSentence(secret.holdOutcome) });
  await submit(url, desk, `/desk/nominations/${held.id}/refuse`, { reason: toSentence(secret.refusalAfterHold) });

  await createDraftNomination(host, { person: secret.draft });
  const officer = await signedInBrowser(url, officerOf("htx-dan-len-quy-anh"));
  const details = await officer.open(`/nominations/${returned}/details`);
  accepted(await officer.send(details, hasField("merit"), { merit: toSentence(secret.unsubmittedEdit) }));
  const upload = (await officer.open(`/nominations/${returned}/files`)).forms.find(({ multipart }) => multipart)!;
  const bytes = Buffer.from(secret.refusedUpload);
  await officer.upload(upload, { fileName: `${secret.refusedUpload}.pdf`, mediaType: "application/pdf", bytes });

  const contact = { representative: secret.representative, phone: secret.phone, reason: "Bổ sung liên hệ" };
  await postForm(await signedInBrowser(url, desk), "/registry/organisations/htx-nam-yang", "representative", contact);
  const scan = await createSampleScan("Ý kiến");
  await plantInVote(host, stage, scan);
  // The export lists each file's hash.
  const secrets = { ...secret, opinionScan: createHash("sha256").update(scan.bytes).digest("hex") };
  await host.settled();

  const stored = JSON.stringify(await host.items("work"));
  const lost = Object.entries(secrets).filter(([, text]) => !stored.includes(text));
  if (lost.length > 0) throw new Error(`These secrets were not stored: ${lost.map(([kind]) => kind).join(", ")}`);
  return { openText, secrets: [...Object.values(secrets), ballotReason] };
}

/** One member casts the vote's only ballot, so its counts are secret. Another's opinion is scanned. */
async function plantInVote(
  host: SeasonHost,
  { links, sessions }: BrowserSeason,
  scan: Awaited<ReturnType<typeof createSampleScan>>,
): Promise<void> {
  const voter = createBrowser(host.url);
  const ballot = await voter.open(links.longBallot);
  const ids = new Set([...ballot.html.matchAll(/name="choice-([^"]+)"/gu)].map(([, id]) => id));
  const answers = [...ids].flatMap((id): [string, string][] => [
    [`choice-${id}`, "return"],
    [`reason-${id}`, toSentence(ballotReason)],
  ]);
  const isBallot = ({ action }: { readonly action: string }) => action === host.url + links.longBallot;
  const shown = accepted(await voter.send(ballot, isBallot, { step: "review", ...Object.fromEntries(answers) }));
  if (!shown.text.includes(ballotReason)) throw new Error("The ballot did not take its reason");
  accepted(await voter.send(shown, isBallot, { step: "cast" }));

  const leader = await signedInBrowser(host.url, demoUsers.voters["Gia Lai"]);
  const absent = (await host.items("work")).find(
    (row) => row.SK === "PERSON" && row["email"] === demoUsers.voters["Lâm Đồng"],
  );
  const page = await leader.open(`/sessions/${sessions.open}/opinions/${String(absent?.["id"])}`);
  await leader.upload(
    page.forms.find(({ multipart }) => multipart)!,
    scan,
  );
  // A day after the closing, because the time since the folder was seeded is an outage that extends the vote.
  await host.advanceTime(Date.parse("2022-10-17T18:00:00+07:00") - host.clock.now());
}

/** Collects what the system itself made or keeps: tokens, their hashes, the ballots and every address. */
export async function collectStoredSecrets(host: SeasonHost) {
  const [work, ballots] = [JSON.stringify(await host.items("work")), JSON.stringify(await host.items("ballots"))];
  const addresses = [...new Set(work.match(/[\w.-]+@[\w.-]+\.example/gu))];
  const mails = await Promise.all(addresses.map((address) => fetchEmailsTo(host.url, address)));
  const tokens = mails.flat().flatMap(({ text }) => text.match(/(?<=\/)[\w-]{43}(?![\w-])/gu) ?? []);
  const kinds = {
    tokens,
    tokenHashes: tokens.map((token) => createHash("sha256").update(token).digest("hex")),
    taskTokens: work.match(/(?<="taskToken":")[^"]+/gu) ?? [],
    ballots: ballots.match(/(?<=")(?![\da-f]{64}")[\w+/=-]{80,}(?=")/gu) ?? [],
    key: [readFileSync(join(host.folder, "secret.txt"), "utf8").trim()],
  };
  const empty = Object.entries(kinds).find(([, found]) => found.length === 0);
  if (empty) throw new Error(`The host has no ${empty[0]} to search for`);
  return { addresses, credentials: Object.values(kinds).flat() };
}
