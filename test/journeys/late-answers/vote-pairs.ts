import { type BrowserPage, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByLink } from "#infra/scenarios/demo/steps/reviews.ts";
import { castByMail } from "#infra/scenarios/demo/steps/vote.ts";
import { officerOf } from "#test/browser/support/cooperatives.ts";
import { appraiseBlocNominee, setUpBloc } from "#test/rehearsal/bloc-case.ts";
import { accepted, submit } from "#test/rehearsal/cases.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { giaLaiSeason } from "../provinces/provincial-season.ts";
import { conflict, findLink, opposite, type Pair, readValue, reasons, type Stage } from "./play-pair.ts";

const { desk, voters } = demoUsers;
const leader = voters["Gia Lai"];
const reviewer = demoUsers.reviewerIn["Gia Lai"];
const blocLeader = officerOf("htx-nam-yang");
const tiedVote = "Bình xét lại Cờ thi đua";

const open = async ({ url }: Stage, as: string, path: string) => (await signedInBrowser(url, as)).open(path);

const listNames = ({ html }: BrowserPage, prefix: string): string[] => [
  ...new Set([...html.matchAll(new RegExp(`name="(${prefix}[^"]+)"`, "gu"))].map(([, name = ""]) => name)),
];

const fillBallot = (page: BrowserPage, choice: string) => ({
  ...Object.fromEntries(listNames(page, "choice-").map((name) => [name, choice])),
  step: "review",
});

const rankAs = (rank: string) => (page: BrowserPage) => ({
  date: "01/09/2022",
  present: "5",
  consent: "yes",
  ...Object.fromEntries(listNames(page, "rank-").map((name) => [name, rank])),
});

const findMeetingForm = async (stage: Stage) =>
  `/meetings/new?season=${giaLaiSeason.id}&cluster=${/cluster=([^&]+)/u.exec(findLink(await open(stage, blocLeader, "/blocs"), "cluster="))?.[1]}`;

/** The rows of a vote continue each other, and so do those of a bloc. */
export const votePairs: readonly Pair[] = [
  {
    name: "a member casts a second ballot",
    routes: ["/ballot/{link}"],
    prepare: async (stage) => {
      const path = stage.links.shortBallot;
      const page = await open(stage, desk, path);
      const cast = (choice: string) => ({ path, before: fillBallot(page, choice), fields: { step: "cast" } });
      return { first: cast("agree"), late: [{ ...cast("disagree"), says: "Lá phiếu vừa gửi không được tính" }] };
    },
  },
  {
    name: "a member names a second deputy",
    routes: ["/ballot/{link}/deputy"],
    prepare: ({ links }) => {
      const name = (deputy: string, email: string) => ({
        path: `${links.longBallot}/deputy`,
        before: { name: deputy, position: "Phó Chủ tịch", email, step: "review" },
        fields: { name: deputy, step: "name" },
      });
      return { first: name("Lê Thị Một", "mot@daknong.example"), late: [name("Lê Thị Hai", "hai@daknong.example")] };
    },
  },
  {
    name: "a vote is extended to two days",
    routes: ["/sessions/{id}/extend"],
    prepare: ({ sessions }) =>
      opposite(
        { as: leader, path: `/sessions/${sessions.open}/extend` },
        { date: "18/10/2022" },
        { date: "19/10/2022" },
        { says: "lần này chưa ghi gì" },
      ),
  },
  {
    name: "two tabs correct a vote's meeting",
    routes: ["/sessions/{id}/meeting"],
    prepare: ({ sessions }) =>
      opposite(
        { as: leader, path: `/sessions/${sessions.open}/meeting` },
        { meetingForm: "in-person", meetingPlace: "Hội trường tỉnh" },
        { meetingForm: "in-person", meetingPlace: "Nhà khách tỉnh" },
        { says: conflict },
      ),
  },
  {
    name: "a cancelled vote is cancelled for another reason, or its members are reminded",
    routes: ["/sessions/{id}/cancel", "/sessions/{id}/remind"],
    prepare: ({ sessions }) => {
      const path = `/sessions/${sessions.open}`;
      const says = "Lần này không có gì thay đổi";
      return {
        first: { as: desk, path: `${path}/cancel`, fields: reasons[0] },
        late: [
          { as: desk, path: `${path}/cancel`, fields: reasons[1], says },
          { as: leader, path: `${path}/remind`, fields: {}, says },
        ],
      };
    },
  },
  {
    name: "a second vote is opened on the same nominees",
    routes: ["/sessions/new"],
    prepare: async ({ links, url }) => {
      await reviewByLink(url, links.review, { answer: "approve" });
      const opening = (title: string) => ({
        as: leader,
        path: "/sessions/new?season=co-thi-dua-2022&body=cluster",
        before: { title, date: "20/10/2022" },
        fields: { title, step: "open", consent: "yes" },
      });
      return { first: opening(tiedVote), late: [opening("Một phiên bình xét khác")] };
    },
  },
  {
    name: "the chair decides a tie twice",
    routes: ["/chair/{link}"],
    prepare: async ({ host, url }) => {
      for (let round = 1; round <= 2; round += 1) {
        // Each of four provinces agrees to the other three, and the fifth may not agree to all four.
        for (const [province, voter] of Object.entries(voters))
          await castByMail(url, voter, tiedVote, () => (province === "Lâm Đồng" ? "abstain" : "agree"));
        await host.settled();
      }
      const choose = (start: number, reason: string) => (page: BrowserPage) => {
        const ids = [...page.html.matchAll(/name="chosen"[^>]* value="([^"]+)"/gu)].map(([, id = ""]) => id);
        return { chosen: ids.toSpliced(start, 1), reason };
      };
      const path = await waitForEmailedLink(url, demoUsers.council[0]!, "chair", tiedVote);
      return opposite({ path }, choose(0, "Điểm cao hơn"), choose(1, "Điểm cao hơn"));
    },
  },
  {
    name: "a confirmed correction of a score is withdrawn",
    routes: ["/nominations/{id}/correct-score"],
    prepare: async ({ host, url }) => {
      await setUpBloc(host);
      const path = `/nominations/${(await appraiseBlocNominee(host)).id}/correct-score`;
      await submit(url, reviewer, path, { score: "92,5", reason: "Gõ nhầm điểm" });
      return {
        first: { as: desk, path, fields: { score: "92,5" } },
        late: [{ as: reviewer, path, fields: { act: "withdraw" } }],
      };
    },
  },
  {
    name: "two tabs rank a meeting's nominee",
    routes: ["/meetings/new"],
    prepare: async (stage) =>
      opposite({ as: blocLeader, path: await findMeetingForm(stage) }, rankAs("2"), rankAs("1"), { says: conflict }),
  },
  {
    name: "a meeting's record is corrected, or loses its minutes, after it was sent",
    routes: ["/meetings/new", "/meetings/{id}"],
    prepare: async (stage) => {
      const form = await findMeetingForm(stage);
      const draft = await submit(stage.url, blocLeader, form, { consent: "yes" });
      const upload = draft.forms.find(({ multipart }) => multipart)!;
      const scan = { fileName: "bien-ban.png", mediaType: "image/png", bytes: aSealPicture(200) };
      accepted(await (await signedInBrowser(stage.url, blocLeader)).upload(upload, scan));
      return {
        first: { as: blocLeader, path: draft.url, fields: { act: "send" } },
        late: [
          { as: blocLeader, path: form, fields: rankAs("1") },
          { as: blocLeader, path: draft.url, fields: (page) => ({ remove: readValue(page, "remove") }) },
        ],
      };
    },
  },
  {
    name: "a confirmed meeting is sent back",
    routes: ["/meetings/{id}"],
    prepare: async (stage) => {
      const { url: path } = await open(stage, reviewer, await findMeetingForm(stage));
      return opposite(
        { as: reviewer, path },
        { act: "confirm", checked: "yes" },
        { act: "return", ...reasons[1] },
        { says: "chưa có gì được ghi" },
      );
    },
  },
];
