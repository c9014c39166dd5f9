import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, TransactWriteCommand } from "@aws-sdk/lib-dynamodb";
import { buildMailItem } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { postForm, recordMeeting } from "#infra/scenarios/demo/steps/province.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { officerOf } from "#test/browser/support/cooperatives.ts";
import { browserProvince, seedBrowserProvince } from "#test/browser/support/seed-browser-province.ts";
import { draftNomineeList } from "#test/browser/support/send-list.ts";
import type { Visit } from "#test/rehearsal/explore.ts";
import { loadOldRegister } from "./load-old-register.ts";
import { operatorClientConfig, type SeasonHost } from "./season-host.ts";

/** Adds records that the browser tests' season lacks, and returns the visits that show them. */
export async function seedOtherPages(host: SeasonHost): Promise<Visit[]> {
  const visits = [
    ...(await seedProvince(host)),
    await seedPeopleList(host.url),
    await seedRegistrySheet(host.url),
    { path: await loadOldRegister(host.url, "Lê Văn An"), as: demoUsers.reviewerIn["Gia Lai"] },
  ];
  await host.settled();
  return visits.map(({ path, as }) => ({ path: path.replace(host.url, ""), as }));
}

async function seedProvince(host: SeasonHost): Promise<Visit[]> {
  const { alliance, season, bloc, reviewer, leader } = browserProvince;
  const { proposal, decision, ranking } = await seedBrowserProvince(host);
  const result = { season, bloc, date: "10/10/2022", present: 4, ranking };
  const meeting = await recordMeeting(await signedInBrowser(host.url, leader), result);
  // In the first season, the form for a meeting now redirects to the recorded one.
  const asReviewer = await signedInBrowser(host.url, reviewer);
  await postForm(asReviewer, "/province/seasons", "awards", { name: "Đợt hai" });
  const reviews = await waitForEmailedLink(host.url, reviewer, "review", "");
  return [
    ...["/", proposal, decision, meeting, `/blocs/2022/${bloc}?alliance=${alliance}`].map((path) => ({
      path,
      as: reviewer,
    })),
    ...["/", `/meetings/new?season=${alliance}-dot-hai&cluster=${bloc}`].map((path) => ({
      path,
      as: leader,
    })),
    { path: `${reviews}${new URL(proposal, host.url).pathname}` },
  ];
}

async function seedPeopleList(url: string): Promise<Visit> {
  const as = officerOf("htx-van-tai-dien-hong");
  const files = readSampleDossier("htx-van-tai-dien-hong", "FLAG_VCA").filter(({ slot }) =>
    getAward("MEDAL_COOP").required.includes(slot),
  );
  return { path: await draftNomineeList(url, as, files), as };
}

async function seedRegistrySheet(url: string): Promise<Visit> {
  const desk = await signedInBrowser(url, demoUsers.desk);
  const form = (await desk.open("/registry/sheet")).forms.find(({ multipart }) => multipart);
  if (!form) throw new Error("/registry/sheet takes no file");
  const bytes = Buffer.from("Mã;Loại;Tên đơn vị;Tỉnh, thành phố\n;Hợp tác xã;HTX Măng Đen;Gia Lai");
  const page = await desk.upload(form, { fileName: "don-vi.csv", mediaType: "text/csv", bytes });
  return { path: page.url, as: demoUsers.desk };
}

/** Stores this many bounced emails in all, each to another person. */
export const storeBounces = (host: SeasonHost, count: number): Promise<void> =>
  storeItems(
    host,
    Array.from({ length: count }, (_, number) =>
      buildMailItem({
        id: `bounced-mail-${number}`,
        kind: "reminder",
        state: "bounced",
        personId: `person-${number}`,
        name: `Người nhận ${number}`,
        subject: "Nhắc việc",
        about: [],
        at: "2022-10-01T00:00:00.000Z",
      }),
    ),
  );

export async function storeItems(host: SeasonHost, items: readonly Record<string, unknown>[]): Promise<void> {
  const client = DynamoDBDocumentClient.from(new DynamoDBClient(operatorClientConfig(host, "dynamodb")));
  const puts = items.map((Item) => ({ Put: { TableName: localConfig.tables.work, Item } }));
  for (let start = 0; start < puts.length; start += 100)
    await client.send(new TransactWriteCommand({ TransactItems: puts.slice(start, start + 100) }));
  client.destroy();
}
