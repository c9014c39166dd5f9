import type { Host } from "#infra/local/host/host.ts";
import { type Form, hasPendingUploads, pollUntil, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { accepted, submit } from "#test/rehearsal/cases.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";

type Fields = Readonly<Record<string, string>>;

export const externalEnv = { SEAL_MODE: "external" };
export const todayOn = ({ clock }: Host) => toLocalDate(new Date(clock.now()).toISOString());
export const hasNumberField = ({ method, fields }: Form) => method === "POST" && fields.has("number");

/** The office's steps for the decision at `path`. */
export function officeFor(host: Host, path: string, deskAddress: string = demoUsers.desk) {
  const desk = () => signedInBrowser(host.url, deskAddress);
  const post = async (address: string, page: string, fields: Fields) => {
    const browser = await signedInBrowser(host.url, address);
    const answer = await browser.send(await browser.open(`${path}/${page}`), hasNumberField, fields);
    await host.settled();
    return answer;
  };
  const startUpload = async (bytes: Uint8Array, page = "issue") => {
    const browser = await desk();
    const form = (await browser.open(`${path}/${page}`)).forms.find(({ multipart }) => multipart)!;
    await browser.upload(form, { fileName: "da-ky.pdf", mediaType: "application/pdf", bytes });
  };
  return {
    path,
    startUpload,
    draw: (entry: Fields) => post(deskAddress, "issue", { ...entry, action: "draw" }),
    download: async () => (await desk()).download(`${path}/issue?file=unsealed`),
    upload: async (bytes: Uint8Array, name = "issue") => {
      await startUpload(bytes, name);
      await pollUntil("the check of the signed copy", async () => {
        const page = await (await desk()).open(`${path}/${name}`);
        return hasPendingUploads(page) ? undefined : true;
      });
    },
    send: (entry: Fields) => post(deskAddress, "issue", { ...entry, action: "send" }),
    sendReplacement: async (reason: string) => {
      const browser = await desk();
      const answer = await browser.send(await browser.open(`${path}/replace`), ({ fields }) => fields.has("reason"), {
        reason,
      });
      await host.settled();
      return answer;
    },
    confirm: (address: string, fields: Fields) => post(address, "confirm", { answer: "approve", ...fields }),
  };
}

/** Approves the newest draft, and returns the decision's path from the desk's email. */
export async function approve(host: Host, chairman: string, desk: string): Promise<string> {
  await host.settled();
  await signByMail(host.url, chairman, "");
  const texts = (await fetchEmailsTo(host.url, desk)).map(({ text }) => text);
  return /(\/decisions\/d-\w+)\/issue/u.exec(texts.join())![1]!;
}

/** Carries a person of the demo's ad-hoc season to an approved decision. */
export async function approveNominee(host: Host, person: string, correctedName?: string) {
  const { id } = await createSubmittedNomination(host, { person });
  await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], person, { answer: "approve" });
  await reviewByMail(host.url, demoUsers.desk, person, { answer: "approve", score: "90" });
  await host.settled();
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  if (correctedName !== undefined) {
    await host.settled();
    const { links } = await (await signedInBrowser(host.url, demoUsers.desk)).open("/decisions?season=dot-xuat-2022");
    const draft = new URL(links.find(({ href }) => href.includes("/decisions/d-"))!.href).pathname;
    await submit(host.url, demoUsers.desk, `${draft}/amend/name?nomination=${id}`, {
      name: correctedName,
      whose: "own",
    });
  }
  const path = await approve(host, demoUsers.chairman, demoUsers.desk);
  return { nominationId: id, ...officeFor(host, path) };
}

/** Issues decision 1244 of 2022, and replaces its signed copy. */
export async function issueExternally(host: Host): Promise<void> {
  const office = await approveNominee(host, "Rơ Mah Ký");
  const entry = { number: "1244", date: todayOn(host) };
  accepted(await office.draw(entry));
  const unsigned = await office.download();
  await office.upload(await signAsProvince(unsigned));
  accepted(await office.send(entry));
  accepted(await office.confirm(demoUsers.administrator, entry));
  await office.upload(await signAsProvince(unsigned, { name: "Nguyễn Văn Ký" }), "replace");
  accepted(await office.sendReplacement("Đã lưu nhầm tệp"));
  accepted(await office.confirm(demoUsers.administrator, entry));
  await host.invoke("SealRecords", {});
  const desk = await signedInBrowser(host.url, demoUsers.desk);
  await desk.download("/verify/1244/2022/decision.pdf");
}
