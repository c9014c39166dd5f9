import * as z from "zod";
import { pollUntil } from "../../demo/browser.ts";
import { demoReviewerFor, demoUsers } from "../../demo/demo-users.ts";
import { ensure, type DisruptionKind } from "../disruption.ts";
import type { Fault } from "../fault-proxies.ts";
import { only, readScript } from "../scenes.ts";
import { findOnDesk, signInAgain, watchAlarms } from "./naming.ts";
import { bystander, countDelivered, remindReviewer, requestPage } from "./user-actions.ts";

const SendEmail = z.looseObject({ Destination: z.object({ ToAddresses: z.tuple([z.string()]) }) });
const parseSendEmail = (body: Buffer) => SendEmail.parse(JSON.parse(body.toString()));

/** Readdresses one person's emails, so that the local mailbox simulates SES's event about them. */
const readdress =
  (address: string, prefix: string): Fault =>
  (body) => {
    const request = parseSendEmail(body);
    const to = request.Destination.ToAddresses[0].replace(address, `${prefix}.${address}`);
    const readdressed = { ...request, Destination: { ToAddresses: [to] } };
    return { forward: Buffer.from(JSON.stringify(readdressed)) };
  };

/** Each has its own province, because the desk can remind a reviewer only once a day. */
const feedbackCases = [
  ["transient-bounce", "bounce-full", "Kon Tum", "hộp thư đầy"],
  ["tls-refused", "bounce-tls", "Lâm Đồng", "không có mã hóa TLS"],
  ["complaint", "complaint", "Đắk Nông", "đã báo thư rác"],
] as const;

/** SES accepts a reminder and reports its failure later. The desk must be able to send it again. */
const feedbackDisruptions = feedbackCases.map(([what, prefix, province, notice]): DisruptionKind => ({
  service: "ses",
  what,
  timing: "before",
  fitsScene: only("provinceReviews"),
  play: async ({ disrupted }) => {
    const { host } = disrupted;
    const reviewer = demoReviewerFor(province);
    ensure((await findOnDesk(host, notice)).length === 0, "the desk named it beforehand");

    using fault = new DisposableStack();
    fault.use(disrupted.beginFault("ses", readdress(reviewer, prefix)));
    await remindReviewer(host, province);
    fault.dispose();

    const namedBy = await pollUntil("the desk's page to name it", async () => {
      const found = await findOnDesk(host, notice);
      return found.length > 0 ? found : undefined;
    });

    const delivered = await countDelivered(host, reviewer);
    await remindReviewer(host, province);
    ensure((await countDelivered(host, reviewer)) > delivered, "it could not be sent again");
    return namedBy;
  },
}));

/** Refuses every email to the first council member whom the product writes to. */
function refuseFirstCouncilMember(): Fault {
  let refused: string | undefined;
  return (body) => {
    const [to] = parseSendEmail(body).Destination.ToAddresses;
    if (demoUsers.council.some((member) => to.includes(member))) refused ??= to;
    return to === refused ? { status: 400, error: "BadRequestException" } : { forward: body };
  };
}

/** SES refuses the first invitation of a vote. The others must leave at once, and that one later. */
const oneRefused: DisruptionKind = {
  service: "ses",
  what: "BadRequestException",
  timing: "around",
  fitsScene: only("councilVoteOpens"),
  play: async ({ disrupted, playScene }) => {
    const { host } = disrupted;
    const countPerMember = () => Promise.all(demoUsers.council.map((member) => countDelivered(host, member)));
    const before = await countPerMember();
    const countUninvited = async () =>
      (await countPerMember()).filter((count, index) => count === before[index]).length;
    const fired = watchAlarms(host);

    using fault = new DisposableStack();
    fault.use(disrupted.beginFault("ses", refuseFirstCouncilMember()));
    await playScene();
    fault.dispose();

    const uninvited = await countUninvited();
    ensure(uninvited === 1, `one refused email left ${uninvited} members without an invitation`);
    const namedBy = fired("BackgroundFailures");

    await disrupted.recover();
    ensure((await countUninvited()) === 0, "the refused invitation was not sent again");
    return namedBy;
  },
};

/** SES accepts every email and delivers none, until the cluster's vote is past half time. */
const neverDelivered: DisruptionKind = {
  service: "ses",
  what: "never-delivered",
  timing: "around",
  fitsScene: only("clusterVoteOpens"),
  duration: () => 3.25 * 86_400,
  play: async ({ disrupted, seconds, playScene }) => {
    const { host } = disrupted;
    const fired = watchAlarms(host);
    using fault = new DisposableStack();
    fault.use(disrupted.beginFault("ses", () => ({ json: { MessageId: "never-delivered" } })));
    await playScene();
    await host.clock.advance(seconds * 1_000);
    fault.dispose();
    const namedBy = [...fired("SilentVotes"), ...(await findOnDesk(host, "hầu như chưa ai bỏ phiếu"))];

    // The leader follows the warning's advice. The later scenes vote by these links.
    const path = `/sessions/${(await readScript()).sessions[0] ?? ""}/remind`;
    const leader = await signInAgain(host, demoUsers.voters["Gia Lai"]);
    await leader.send(await leader.open(path), ({ action }) => action.endsWith(path));
    return namedBy;
  },
};

/** The documented hourly limit on the emails that one client can cause. */
const maxMailsPerClient = 60;
const floodWaves = 7;
const requestsPerWave = 12;

/** One client asks for sign-in codes for strangers, just before the council votes. */
const flood: DisruptionKind = {
  service: "ses",
  what: "flood",
  timing: "before",
  fitsScene: only("councilBallots"),
  play: async ({ disrupted: { host } }) => {
    const fired = watchAlarms(host);
    const before = host.mailbox?.size() ?? 0;

    for (let wave = 0; wave < floodWaves; wave += 1) {
      const requests = Array.from({ length: requestsPerWave }, (_, index) =>
        requestPage(host, "/sign-in", { email: `stranger-${wave}-${index}@flood.example` }),
      );
      await Promise.all(requests);
    }
    const sent = (host.mailbox?.size() ?? 0) - before;
    ensure(sent <= maxMailsPerClient, `one client caused ${sent} emails to strangers`);

    const codes = await countDelivered(host, bystander);
    await requestPage(host, "/sign-in", { email: bystander });
    ensure((await countDelivered(host, bystander)) > codes, "a registered person got no code");
    return fired("PublicMailLimited");
  },
};

export const mailDisruptions: readonly DisruptionKind[] = [...feedbackDisruptions, oneRefused, neverDelivered, flood];
